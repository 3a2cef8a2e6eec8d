// The adapter runs one peer of a Raft for MIT's 6.5840 as a process that speaks Maelstrom's protocol.
//
// It reaches the solution by reflection on Make, so it does not depend on the layout of the course's packages. Besides
// Maelstrom's messages, it exchanges notices with the CLI, which src/addons/tester/command/mit/link.rs describes.
package main

// First of all imports: see console/console.go.
import "course/console"

import (
	"bufio"
	"encoding/json"
	"fmt"
	"math/rand"
	"os"
	"sync"
	"time"
)

type body = map[string]interface{}

// The body is no struct, because Go would ignore case and confuse an RPC's field Type with the protocol's type.
type message struct {
	Src  string
	Body map[string]json.RawMessage
}

// read stores a field of the body in target, and reports whether the body has it.
func (m message) read(field string, target interface{}) bool {
	return json.Unmarshal(m.Body[field], target) == nil
}

// The name under which the CLI sends init and receives notices.
const cli = "c0"

var (
	nodeID string
	output sync.Mutex
)

func main() {
	// Before Go 1.20, all processes would otherwise draw the same election timeouts.
	rand.Seed(time.Now().UnixNano() ^ int64(os.Getpid())<<16)
	input := bufio.NewReader(os.Stdin)
	for {
		line, err := input.ReadBytes('\n')
		if err != nil {
			return
		}
		var m message
		var kind string
		if json.Unmarshal(line, &m) == nil && m.read("type", &kind) {
			dispatch(kind, m)
		} else {
			go giveUp("the adapter got a line that is not a message: %.200q", line)
		}
	}
}

// dispatch never runs the solution's code itself. That may block, and main must notice the end of the input.
func dispatch(kind string, m message) {
	switch {
	case m.Body["in_reply_to"] != nil:
		finishCall(m)
	case kind == "init":
		initialize(m)
	case kind == "lost":
		failLostCall(m)
	case kind == "next_step":
		now := time.Now()
		lastStep.Store(&now)
	case kind == "crashed":
		failCallsToCrashedNode(m)
	case kind == "take_snapshots":
		takesSnapshots.Store(true)
		go checkSnapshotInterface()
	case kind == "read" || kind == "write":
		go submit(kind, m)
	default:
		go serve(kind, m)
	}
}

func initialize(m message) {
	var ids []string
	var timeoutMillis int64
	var wantsSnapshots bool
	var applied map[int]interface{}
	m.read("node_id", &nodeID)
	m.read("node_ids", &ids)
	m.read("applied", &applied)
	if m.read("call_timeout_ms", &timeoutMillis) {
		callTimeout = time.Duration(timeoutMillis) * time.Millisecond
	}
	m.read("takes_snapshots", &wantsSnapshots)
	takesSnapshots.Store(wantsSnapshots)
	reply(m, body{"type": "init_ok"})
	if console.SharedVariable != "" {
		notify("shared_variable", body{"name": console.SharedVariable})
	}
	go makePeer(ids, applied)
}

// send first saves the Persister, so that no crash can take back what the solution has saved before this message.
func send(dest string, b body) {
	savePersister()
	write(dest, b)
}

func write(dest string, b body) {
	output.Lock()
	defer output.Unlock()
	// A body contains only plain data, so this fails only if the CLI has ended.
	if json.NewEncoder(console.Protocol).Encode(body{"src": nodeID, "dest": dest, "body": b}) != nil {
		os.Exit(0)
	}
}

func reply(request message, b body) {
	b["in_reply_to"] = request.Body["msg_id"]
	send(request.Src, b)
}

func notify(kind string, b body) {
	b["type"] = kind
	b["node"] = nodeID
	send(cli, b)
}

// giveUp tells the CLI why the solution cannot be tested, and never returns. The process must not exit, because that
// would count as a failure of the solution.
func giveUp(format string, args ...interface{}) {
	write(cli, body{"type": "problem", "text": fmt.Sprintf(format, args...)})
	for {
		time.Sleep(time.Hour)
	}
}
