// Package raft is Figure 2, with a log that may begin after a snapshot. make.go has what differs between the layouts.
package raft

import (
	"bytes"
	"fmt"
	"math/rand"
	"os"
	"sort"
	"strings"
	"sync"
	"time"
)

const (
	nobody    = -1
	noOp      = 0
	heartbeat = 50 * time.Millisecond
)

// has reports whether a switch is on. README.md lists them.
func has(name string) bool {
	return strings.Contains(","+os.Getenv("SWITCHES")+",", ","+name+",")
}

type Entry struct {
	Term    int
	Command interface{}
}

type RequestVoteArgs struct{ Term, CandidateId, LastLogIndex, LastLogTerm int }

type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

type AppendEntriesArgs struct {
	Term, PrevLogIndex, PrevLogTerm, LeaderCommit int
	Entries                                       []Entry
}

type AppendEntriesReply struct {
	Term    int
	Success bool
	// After a refusal, the leader goes back to this index.
	RetryIndex int
}

type persistent struct {
	Term, VotedFor int
	// Log[0] is a placeholder for the index Base, which is 0 until there is a snapshot.
	Log  []Entry
	Base int
	// Only the switch persist_last_applied reads this.
	Applied int
}

type Raft struct {
	persistent
	mu    sync.Mutex
	peers []*clientEnd
	me    int
	save  func(state, snapshot []byte)
	// What waits to be sent on applyCh, since that must not happen under the lock.
	unsent chan ApplyMsg

	// Only the new layout has snapshots.
	snapshot     []byte
	sendSnapshot func(peer int)

	isLeader bool
	// The time of the next election, or of a leader's next heartbeat.
	deadline              time.Time
	commitIndex           int
	nextIndex, matchIndex []int
	// Only the switches one_append_at_a_time and one_call_at_a_time use this.
	awaitedPeers sync.Map
}

func load(peers []*clientEnd, me int, saved []byte, save func(state, snapshot []byte)) *Raft {
	r := &Raft{peers: peers, me: me, save: save, unsent: make(chan ApplyMsg, 100_000)}
	if len(saved) == 0 {
		r.persistent = persistent{VotedFor: nobody, Log: []Entry{{}}}
	} else if err := newDecoder(bytes.NewReader(saved)).Decode(&r.persistent); err != nil {
		panic(err)
	}
	r.commitIndex = r.Base
	if has("persist_last_applied") {
		r.commitIndex = r.Applied
	}
	if has("commit_all_on_restart") {
		r.commitIndex = r.lastIndex()
	}
	return r
}

func (r *Raft) run(applyCh chan ApplyMsg) {
	fmt.Printf("peer %d starts in term %d\n", r.me, r.Term)
	r.postponeElection()
	go r.watchDeadline()
	go func() {
		for message := range r.unsent {
			applyCh <- message
		}
	}()
}

func (r *Raft) persist() {
	state := r.persistent
	if has("forget_vote") {
		state.VotedFor = nobody
	}
	var encoded bytes.Buffer
	if err := newEncoder(&encoded).Encode(state); err != nil {
		panic(err)
	}
	r.save(encoded.Bytes(), r.snapshot)
}

func (r *Raft) postponeElection() {
	r.deadline = time.Now().Add(time.Duration(200+rand.Intn(200)) * time.Millisecond)
}

func (r *Raft) watchDeadline() {
	for range time.Tick(10 * time.Millisecond) {
		r.mu.Lock()
		if isDue := time.Now().After(r.deadline); isDue && r.isLeader {
			if has("clear_vote_late_no_op") && r.entry(r.lastIndex()).Term < r.Term {
				r.Log = append(r.Log, Entry{r.Term, noOp})
				r.persist()
			}
			r.replicateToAll()
		} else if isDue {
			r.campaign()
		}
		r.mu.Unlock()
	}
}

func (r *Raft) seeTerm(term int) {
	if term <= r.Term {
		return
	}
	if r.isLeader {
		r.postponeElection()
	}
	r.Term, r.VotedFor, r.isLeader = term, nobody, false
	r.persist()
}

// call runs onReply under the lock, if a reply arrives while the term is still the same.
func (r *Raft) call(peer int, method string, args, reply interface{}, replyTerm *int, onReply func()) {
	term := r.Term
	if has("call_unknown_method") {
		method = "Pinger.Ping"
	}
	isAppend := method == "Raft.AppendEntries"
	waitsForReply := (isAppend && has("one_append_at_a_time")) || (r.isLeader && has("one_call_at_a_time"))
	if waitsForReply {
		if _, isWaiting := r.awaitedPeers.LoadOrStore(peer, true); isWaiting {
			return
		}
	}
	go func() {
		if waitsForReply {
			defer r.awaitedPeers.Delete(peer)
		}
		if !r.peers[peer].Call(method, args, reply) {
			return
		}
		r.mu.Lock()
		defer r.mu.Unlock()
		if *replyTerm > r.Term && r.adoptsTermOfRequest(method) {
			r.Term, r.isLeader = term, false
			r.postponeElection()
			r.persist()
			return
		}
		r.seeTerm(*replyTerm)
		if r.Term == term || (has("count_acks_of_old_term") && isAppend && r.isLeader) {
			onReply()
		}
	}()
}

func (r *Raft) adoptsTermOfRequest(method string) bool {
	if r.isLeader {
		return method == "Raft.AppendEntries" && has("adopt_append_term")
	}
	return method == "Raft.RequestVote" && has("adopt_vote_term")
}

func (r *Raft) lastIndex() int { return r.Base + len(r.Log) - 1 }

func (r *Raft) entry(index int) Entry { return r.Log[index-r.Base] }

func (r *Raft) campaign() {
	r.Term++
	if has("save_previous_vote") {
		r.persist()
	}
	r.VotedFor = r.me
	asksItself := has("ask_for_own_vote")
	if asksItself {
		r.VotedFor = nobody
	}
	if !has("forget_own_vote") && !has("save_previous_vote") {
		r.persist()
	}
	r.postponeElection()
	args := &RequestVoteArgs{r.Term, r.me, r.lastIndex(), r.entry(r.lastIndex()).Term}
	votes := 0
	countVote := func() {
		if votes++; votes == len(r.peers)/2+1 {
			r.lead()
		}
	}
	if !asksItself {
		countVote()
	}
	for peer := range r.peers {
		if reply := new(RequestVoteReply); peer != r.me || asksItself {
			r.call(peer, "Raft.RequestVote", args, reply, &reply.Term, func() {
				if reply.VoteGranted {
					countVote()
				}
			})
		}
	}
}

func (r *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.seeTerm(args.Term)
	reply.Term = r.Term
	lastTerm := r.entry(r.lastIndex()).Term
	isUpToDate := args.LastLogTerm > lastTerm || (args.LastLogTerm == lastTerm && args.LastLogIndex >= r.lastIndex())
	if args.Term == r.Term && isUpToDate && (r.VotedFor == nobody || r.VotedFor == args.CandidateId) {
		r.VotedFor, reply.VoteGranted = args.CandidateId, true
		r.persist()
		r.postponeElection()
	}
}

func (r *Raft) lead() {
	fmt.Printf("peer %d leads term %d\n", r.me, r.Term)
	r.isLeader, r.nextIndex, r.matchIndex = true, make([]int, len(r.peers)), make([]int, len(r.peers))
	for peer := range r.peers {
		r.nextIndex[peer] = r.lastIndex() + 1
	}
	if has("clear_vote_late_no_op") {
		// The no-op is left to the first heartbeat.
		r.VotedFor = nobody
		r.deadline = time.Now().Add(heartbeat)
		return
	}
	if has("clear_vote_unsaved_no_op") {
		r.VotedFor = nobody
		r.persist()
		r.Log = append(r.Log, Entry{r.Term, noOp})
	}
	r.replicateToAll()
}

func (r *Raft) Start(command interface{}) (int, int, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if has("int_commands") {
		command = command.(int)
	}
	if r.isLeader {
		r.Log = append(r.Log, Entry{r.Term, command})
		r.persist()
		r.replicateToAll()
	}
	return r.lastIndex(), r.Term, r.isLeader
}

func (r *Raft) replicateToAll() {
	r.deadline = time.Now().Add(heartbeat)
	for peer := range r.peers {
		if peer == r.me {
			r.acknowledge(peer, r.lastIndex())
		} else if r.nextIndex[peer] <= r.Base {
			r.sendSnapshot(peer)
		} else {
			r.replicate(peer, r.Log[r.nextIndex[peer]-r.Base:])
			// Only a request that leaves entries out can make a follower commit its stale ones.
			if has("empty_heartbeats") || has("commit_stale_tail") {
				r.replicate(peer, nil)
			}
		}
	}
}

func (r *Raft) replicate(peer int, entries []Entry) {
	previous := r.nextIndex[peer] - 1
	args := &AppendEntriesArgs{r.Term, previous, r.entry(previous).Term, r.commitIndex, append([]Entry{}, entries...)}
	reply := &AppendEntriesReply{}
	r.call(peer, "Raft.AppendEntries", args, reply, &reply.Term, func() {
		if reply.Success {
			r.acknowledge(peer, previous+len(entries))
		} else if r.nextIndex[peer] == previous+1 {
			r.nextIndex[peer] = reply.RetryIndex
		}
	})
}

func (r *Raft) acknowledge(peer int, index int) {
	if has("count_acks_of_old_term") && index > r.lastIndex() {
		index = r.lastIndex()
	}
	isNews := index > r.matchIndex[peer]
	if isNews {
		r.matchIndex[peer] = index
	}
	r.nextIndex[peer] = r.matchIndex[peer] + 1
	matches := append([]int{}, r.matchIndex...)
	sort.Ints(matches)
	onMajority := matches[(len(matches)-1)/2]
	if has("match_position") || (has("match_position_on_reply") && isNews && peer != r.me) {
		// This is right as long as Base is 0.
		for position := range r.Log {
			if matches[(len(matches)-1)/2] >= position {
				onMajority = r.Base + position
			}
		}
	}
	checked := onMajority
	if has("commit_if_acked_is_own") && peer != r.me {
		checked = index
	}
	if checked > r.commitIndex && r.entry(checked).Term == r.Term {
		// A leader may put off saving its own entries until it counts them (dissertation, §10.2.1).
		if has("clear_vote_unsaved_no_op") {
			r.persist()
		}
		r.commit(onMajority)
	}
}

func (r *Raft) commit(index int) {
	for r.commitIndex < index {
		r.commitIndex++
		if has("skip_index") && r.commitIndex == 2 {
			continue
		}
		r.unsent <- ApplyMsg{CommandValid: true, Command: r.entry(r.commitIndex).Command, CommandIndex: r.commitIndex}
	}
	r.Applied = r.commitIndex
}

func (r *Raft) AppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.seeTerm(args.Term)
	reply.Term, reply.RetryIndex = r.Term, r.commitIndex+1
	if args.Term < r.Term {
		return
	}
	r.postponeElection()
	isInLog := args.PrevLogIndex >= r.Base && args.PrevLogIndex <= r.lastIndex()
	if !isInLog || r.entry(args.PrevLogIndex).Term != args.PrevLogTerm {
		return
	}
	index := args.PrevLogIndex
	for _, entry := range args.Entries {
		if index++; index > r.lastIndex() || r.entry(index).Term != entry.Term {
			r.Log = append(r.Log[:index-r.Base], entry)
		}
	}
	r.persist()
	reply.Success = true
	if has("commit_stale_tail") {
		index = r.lastIndex()
	}
	if args.LeaderCommit < index {
		index = args.LeaderCommit
	}
	r.commit(index)
}
