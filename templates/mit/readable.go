package main

// Turns the solution's values into plain data for the tester and for reports.

import (
	"fmt"
	"reflect"
)

// readable returns a value for JSON with all exported fields. encoding/json would obey the solution's tags and
// methods, which may rename or omit fields.
func readable(value reflect.Value) interface{} {
	switch value.Kind() {
	case reflect.Invalid, reflect.Chan, reflect.Func:
		return nil
	case reflect.Ptr, reflect.Interface:
		return readable(value.Elem())
	case reflect.Struct:
		return readableFields(value)
	case reflect.Slice, reflect.Array:
		if value.Kind() == reflect.Slice && value.Type().Elem().Kind() == reflect.Uint8 {
			return readableBytes(value.Bytes())
		}
		items := make([]interface{}, value.Len())
		for i := range items {
			items[i] = readable(value.Index(i))
		}
		return items
	case reflect.Map:
		items := body{}
		for _, key := range value.MapKeys() {
			items[fmt.Sprint(key)] = readable(value.MapIndex(key))
		}
		return items
	case reflect.Bool:
		return value.Bool()
	case reflect.String:
		return value.String()
	}
	if value.CanInt() {
		return value.Int()
	}
	if value.CanUint() {
		return value.Uint()
	}
	// JSON has no NaN and no complex numbers.
	return fmt.Sprint(value)
}

// readableFields shows the fields of an embedded struct as the struct's own, as Go does.
func readableFields(value reflect.Value) body {
	fields := body{}
	for _, field := range reflect.VisibleFields(value.Type()) {
		inner, err := value.FieldByIndexErr(field.Index)
		isEmbeddedStruct := field.Anonymous && err == nil && reflect.Indirect(inner).Kind() == reflect.Struct
		if err == nil && field.IsExported() && !isEmbeddedStruct {
			fields[field.Name] = readable(inner)
		}
	}
	return fields
}

// readableBytes replaces bytes with a few words. A list of numbers would fill the report, and could pass for entries.
func readableBytes(content []byte) interface{} {
	if len(content) == 0 {
		return nil
	}
	if s, isSnapshot := decodeSnapshot(content); isSnapshot {
		return shownSnapshot(fmt.Sprintf("snapshot up to %d", s.LastApplied))
	}
	return fmt.Sprintf("%d bytes", len(content))
}

// shownSnapshot stands for a snapshot that the adapter has taken.
type shownSnapshot string

// carriesSnapshot reports whether a result of readable has a snapshot in one of its fields.
func carriesSnapshot(shown interface{}) bool {
	if _, isSnapshot := shown.(shownSnapshot); isSnapshot {
		return true
	}
	fields, _ := shown.(body)
	for _, field := range fields {
		if carriesSnapshot(field) {
			return true
		}
	}
	return false
}
