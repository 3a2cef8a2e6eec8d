package main

// Reads applyCh, as the course's own tests do. It reports everything to the tester, which does all the checking.

import "reflect"

// service is the layer above Raft.
type service struct {
	store
	// The indexes of messages without a valid command. Some solutions announce their no-ops like this.
	noOps map[int]bool
	// After a restart: the commands that any peer had applied by then, by index. It is nil in a first start.
	earlier map[int]interface{}
}

// newService must run before Make, which may change the Persister.
func newService(isRestart bool, applied map[int]interface{}) *service {
	s := &service{store: store{Values: map[int]int{}, Commands: map[int]int{}}, noOps: map[int]bool{}}
	if isRestart {
		s.earlier = applied
		s.restoreSnapshot()
	}
	return s
}

// applyMsg reads an ApplyMsg of any year. Until 2017, it had Index and UseSnapshot, but no CommandValid.
type applyMsg struct{ fields reflect.Value }

// field returns the first of these fields that exists, or else nil.
func (m applyMsg) field(names ...string) interface{} {
	for _, name := range names {
		if declared, exists := m.fields.Type().FieldByName(name); exists {
			if value, err := m.fields.FieldByIndexErr(declared.Index); err == nil {
				return value.Interface()
			}
		}
	}
	return nil
}

func (m applyMsg) number(names ...string) int {
	number, isNumber := asInt(m.field(names...))
	if !isNumber {
		giveUp("ApplyMsg has no integer field %s: keep the fields that the course's tests read", names[0])
	}
	return number
}

func asInt(anything interface{}) (number int, isNumber bool) {
	switch value := reflect.ValueOf(anything); {
	case value.CanInt():
		return int(value.Int()), true
	case value.CanUint():
		return int(value.Uint()), true
	}
	return 0, false
}

func (s *service) applyAll(applyCh reflect.Value) {
	for {
		received, isOpen := applyCh.Recv()
		if !isOpen {
			return
		}
		if fields := reflect.Indirect(received); fields.IsValid() {
			s.receive(applyMsg{fields})
		}
	}
}

func (s *service) receive(m applyMsg) {
	switch {
	case m.field("SnapshotValid") == true && takesSnapshots.Load():
		s.installSnapshot(m)
	case m.field("UseSnapshot") == true:
		// This belongs to a snapshot interface of the solution's own design.
	case m.field("CommandValid") == false:
		s.noOps[m.number("CommandIndex", "Index")] = true
	default:
		s.apply(m.number("CommandIndex", "Index"), m.field("Command"))
	}
}

func (s *service) apply(index int, applied interface{}) {
	number, _ := asInt(applied)
	c, isFromClient := parseCommand(number)
	noOps := 0
	for s.noOps[index-1-noOps] {
		noOps++
	}
	notice := body{"index": index, "command": readable(reflect.ValueOf(applied)), "no_ops": noOps, "strict": isStrict()}
	if isFromClient {
		notice["client"] = c.clientName()
	}
	// Before the client gets its answer, so that a wrong command is reported as such, and not as a wrong answer.
	notify("apply", notice)

	// Index 0 is usually a placeholder, but a log may also begin there.
	isFirstOfAll := index == 0 && s.LastApplied == 0
	if index <= s.LastApplied && !isFirstOfAll {
		return
	}
	s.catchUpTo(index - 1 - noOps)
	s.LastApplied = index
	if isFromClient {
		s.execute(c)
	}
	s.takeSnapshotIfDue()
}

// catchUpTo executes the commands that Raft has left out. Some solutions persist lastApplied and go on from there after
// a restart. The course's tests of most years allow that, because they remember what each peer has applied.
func (s *service) catchUpTo(index int) {
	for s.LastApplied < index {
		s.LastApplied++
		applied, isKnown := s.earlier[s.LastApplied]
		if !isKnown && !s.noOps[s.LastApplied] {
			// Any answer from now on could be wrong, so the CLI ends the test, unless the gap has broken a rule already.
			notify("missed_commands", body{})
			return
		}
		// It has come from JSON.
		number, _ := applied.(float64)
		if c, isFromClient := parseCommand(int(number)); isFromClient {
			s.execute(c)
		}
	}
}
