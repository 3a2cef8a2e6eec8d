// A start for your own Raft. It exchanges messages and has a timer, but contains no Raft.
//
// Test it with: go build raft.go && raft-playground test -- ./raft
//
// Each line of standard input and output is one message, so print everything else to standard error, as the package
// log does. All methods run in one goroutine, and need no locks.
//
// The messages to write, with the fields by which the tester recognizes them:
//
//	request_vote     term, last_log_index, last_log_term
//	  its reply      term, vote_granted
//	append_entries   term, prev_log_index, prev_log_term, entries, leader_commit
//	  its reply      term, success
//
// Each of the entries is an object with a term and whatever else you need. You may add other fields to all messages.
// With --crashes, keep the term, the vote and the log in a file in the working folder, and read it in onInit.
package main

import (
	"encoding/json"
	"io"
	"log"
	"math/rand"
	"os"
	"time"
)

const tick = 10 * time.Millisecond

// The codes of errors.
const (
	notSupported = 10
	notLeader    = 11
	noSuchKey    = 20
)

// Body is the body of a message to send.
type Body map[string]any

// Message is a message that has arrived.
type Message struct {
	Src  string
	Body map[string]json.RawMessage
}

// field returns a field of the body, as in field[int](request, "term"), or the zero value if there is none.
func field[T any](message Message, name string) (value T) {
	if text, exists := message.Body[name]; exists {
		if err := json.Unmarshal(text, &value); err != nil {
			log.Fatalf("cannot read the field %s: %v", name, err)
		}
	}
	return value
}

type Node struct {
	id        string
	peers     []string   // the other nodes
	random    *rand.Rand // differs between the nodes, which the package's own generator does only from Go 1.20 on
	lastMsgID int64
	callbacks map[int64]func(Message)
}

// ---------------------------------------------------------------------- your Raft

// onInit runs once after each start, when id and peers are known.
func (n *Node) onInit() {
}

// onTick runs every tick. Compare time.Now() with your deadlines for elections and heartbeats.
func (n *Node) onTick() {
}

// Answer with n.reply(request, Body{"type": "request_vote_ok", "term": ..., "vote_granted": ...}).
func (n *Node) onRequestVote(request Message) {
}

// Answer with n.reply(request, Body{"type": "append_entries_ok", "term": ..., "success": ...}).
func (n *Node) onAppendEntries(request Message) {
}

// onClient gets {"type": "write", "key": ..., "value": ...} and {"type": "read", "key": ...}.
//
// A leader appends the request to its log. Once it has applied the entry, it replies {"type": "write_ok"},
// {"type": "read_ok", "value": ...} or the error noSuchKey.
func (n *Node) onClient(request Message) {
	n.reply(request, Body{"type": "error", "code": notLeader})
}

// ---------------------------------------------------------------------- messages

func (n *Node) send(dest string, body Body) {
	if err := json.NewEncoder(os.Stdout).Encode(Body{"src": n.id, "dest": dest, "body": body}); err != nil {
		log.Fatalf("cannot send a message: %v", err)
	}
}

func (n *Node) reply(request Message, body Body) {
	body["in_reply_to"] = request.Body["msg_id"]
	n.send(request.Src, body)
}

// call sends a request. onReply gets the reply, at most once: late, or never if it is lost.
func (n *Node) call(dest string, body Body, onReply func(Message)) {
	n.lastMsgID++
	n.callbacks[n.lastMsgID] = onReply
	body["msg_id"] = n.lastMsgID
	n.send(dest, body)
}

func (n *Node) dispatch(message Message) {
	if message.Body["in_reply_to"] != nil {
		id := field[int64](message, "in_reply_to")
		if onReply, isWaiting := n.callbacks[id]; isWaiting {
			delete(n.callbacks, id)
			onReply(message)
		}
		return
	}
	switch field[string](message, "type") {
	case "init":
		n.id = field[string](message, "node_id")
		for _, id := range field[[]string](message, "node_ids") {
			if id != n.id {
				n.peers = append(n.peers, id)
			}
		}
		n.reply(message, Body{"type": "init_ok"})
		n.onInit()
	case "request_vote":
		n.onRequestVote(message)
	case "append_entries":
		n.onAppendEntries(message)
	case "write", "read":
		n.onClient(message)
	default:
		n.reply(message, Body{"type": "error", "code": notSupported})
	}
}

func readMessages(messages chan<- Message) {
	defer close(messages)
	input := json.NewDecoder(os.Stdin)
	for {
		var message Message
		if err := input.Decode(&message); err == io.EOF {
			return
		} else if err != nil {
			log.Fatalf("cannot read a message: %v", err)
		}
		messages <- message
	}
}

func main() {
	seed := time.Now().UnixNano() + int64(os.Getpid())
	node := &Node{random: rand.New(rand.NewSource(seed)), callbacks: map[int64]func(Message){}}
	// The IDs begin at the time of the start, so that a late reply to a call before a crash fits no later call.
	node.lastMsgID = time.Now().UnixMicro()
	messages := make(chan Message)
	go readMessages(messages)
	ticker := time.NewTicker(tick)
	for {
		select {
		case message, isOpen := <-messages:
			if !isOpen {
				return
			}
			node.dispatch(message)
		case <-ticker.C:
			if node.id != "" {
				node.onTick()
			}
		}
	}
}
