package main

// RPCs between peers. As in labrpc, their values travel as gob, so they arrive with the same Go types. The other fields
// of a body repeat them for the tester.

import (
	"bytes"
	"encoding/gob"
	"math/rand"
	"reflect"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"course/console"
)

// A call whose messages the network is holding back returns false after this time. The CLI replaces it in init.
var callTimeout = 2 * time.Second

// When the test last moved on. The timeout starts again then, because the solution is evidently not stuck in a call.
var lastStep atomic.Pointer[time.Time]

const (
	// A call whose request or reply is lost returns false within this time, as in labrpc without its long delays.
	maxLossDelay = 100 * time.Millisecond
	// Each further failing call to the same node adds this much. Otherwise a solution that retries each heartbeat until
	// it succeeds would flood the network during a partition.
	lossDelayPerCall = 20 * time.Millisecond
)

type waitingCall struct {
	dest string
	// It gets the encoded reply, or is closed if there will be none.
	answer chan []byte
}

// The IDs begin at the time of the start, so that a late reply to a call before a crash fits no later call.
var calls = struct {
	sync.Mutex
	lastID  int64
	waiting map[int64]waitingCall
}{lastID: time.Now().UnixMicro(), waiting: map[int64]waitingCall{}}

// callerOf returns what ClientEnd.Call does for the end that leads to this node.
func callerOf(dest string) console.Call {
	var failingCalls atomic.Int64
	return func(method string, args interface{}, result interface{}) bool {
		// A peer has only one service, so its name doesn't matter.
		method = method[strings.LastIndex(method, ".")+1:]
		request := pack(method, args)
		// The tester has to know if a candidate asks for its own vote. No other call to the peer itself concerns it.
		if dest == nodeID && !strings.Contains(strings.ToLower(method), "vote") {
			decode(method, handle(method, request["gob"].([]byte))["gob"].([]byte), result)
			return true
		}
		id, answer := addCall(dest)
		request["msg_id"] = id
		send(dest, request)
		encoded, hasArrived := awaitAnswer(id, answer)
		if hasArrived {
			decode(method, encoded, result)
			return true
		}
		others := failingCalls.Add(1) - 1
		defer failingCalls.Add(-1)
		time.Sleep(time.Duration(rand.Int63n(int64(maxLossDelay))) + time.Duration(others)*lossDelayPerCall)
		return false
	}
}

func awaitAnswer(id int64, answer chan []byte) (encoded []byte, hasArrived bool) {
	timeout := time.NewTimer(callTimeout)
	defer timeout.Stop()
	for {
		select {
		case encoded, hasArrived = <-answer:
			return encoded, hasArrived
		case <-timeout.C:
		}
		if step := lastStep.Load(); step != nil && time.Since(*step) < callTimeout {
			timeout.Reset(callTimeout - time.Since(*step))
		} else if takeCall(id) != nil {
			notify("call_expired", body{"call": id})
			return nil, false
		}
	}
}

func addCall(dest string) (id int64, answer chan []byte) {
	calls.Lock()
	defer calls.Unlock()
	calls.lastID++
	answer = make(chan []byte, 1)
	calls.waiting[calls.lastID] = waitingCall{dest, answer}
	return calls.lastID, answer
}

// takeCall returns nil if the call has its answer already, or has given up.
func takeCall(id int64) chan []byte {
	calls.Lock()
	defer calls.Unlock()
	call := calls.waiting[id]
	delete(calls.waiting, id)
	return call.answer
}

func finishCall(m message) {
	var id int64
	var encoded []byte
	if m.read("in_reply_to", &id) && m.read("gob", &encoded) {
		if answer := takeCall(id); answer != nil {
			answer <- encoded
		}
	}
}

func failLostCall(notice message) {
	var id int64
	notice.read("call", &id)
	if answer := takeCall(id); answer != nil {
		close(answer)
	}
}

func failCallsToCrashedNode(notice message) {
	var node string
	notice.read("node", &node)
	calls.Lock()
	defer calls.Unlock()
	for id, call := range calls.waiting {
		if call.dest == node {
			close(call.answer)
			delete(calls.waiting, id)
		}
	}
}

func serve(method string, request message) {
	var encoded []byte
	if !request.read("gob", &encoded) {
		reply(request, body{"type": "error", "code": notSupported})
		return
	}
	reply(request, handle(method, encoded))
}

// handle calls the solution's handler, and returns the body of its answer.
func handle(method string, encoded []byte) body {
	<-ready
	handler := peer.MethodByName(method)
	if !handler.IsValid() {
		giveUp("a peer calls %q, but %v has no such exported method: check the name in Call. The adapter serves only "+
			"the methods of what Make returns", method, peer.Type())
	}
	signature := handler.Type()
	if signature.NumIn() != 2 || signature.In(1).Kind() != reflect.Ptr {
		giveUp("the handler %s is a %v: expected its arguments and a pointer to its reply", method, signature)
	}
	args := reflect.New(signature.In(0))
	result := reflect.New(signature.In(1).Elem())
	decode(method, encoded, args.Interface())
	handler.Call([]reflect.Value{args.Elem(), result})
	return pack(method+"Reply", result.Interface())
}

// pack returns the body for the arguments or the reply of an RPC.
func pack(kind string, value interface{}) body {
	var encoded bytes.Buffer
	if err := gob.NewEncoder(&encoded).Encode(value); err != nil {
		giveUp("the %T of %s cannot be sent (%v): begin its fields with capital letters, leave no nil pointer in a "+
			"slice, and register each type that is sent in an interface", value, kind, err)
	}
	// The tester must see what the receiver will see, although another goroutine may change the original meanwhile.
	received := reflect.New(reflect.TypeOf(value))
	decode(kind, encoded.Bytes(), received.Interface())
	shown := readable(received)
	b, isObject := shown.(body)
	if !isObject {
		b = body{"Value": shown}
	}
	if carriesSnapshot(b) {
		b["carries_snapshot"] = true
	}
	b["type"] = kind
	b["gob"] = encoded.Bytes()
	return b
}

func decode(method string, encoded []byte, target interface{}) {
	if err := gob.NewDecoder(bytes.NewReader(encoded)).Decode(target); err != nil {
		giveUp("the %T of %s cannot be received (%v): give Call the types that the handler takes. Each peer is a "+
			"process of its own here, so register types in Make or init", target, method, err)
	}
}
