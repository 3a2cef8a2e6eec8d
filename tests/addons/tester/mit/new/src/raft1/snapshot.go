package raft

// Figure 13, with the whole snapshot in one message.

import (
	"bytes"
	"fmt"
)

type InstallSnapshotArgs struct {
	Term, LastIncludedIndex, LastIncludedTerm int
	Data                                      []byte
}

type InstallSnapshotReply struct{ Term int }

func (r *Raft) Snapshot(index int, snapshot []byte) {
	if has("empty_snapshot") {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if has("panic_in_snapshot") {
		panic("an index is out of range")
	}
	if has("deadlock_in_snapshot") {
		r.mu.Lock()
	}
	if index > r.Base && index <= r.lastIndex() {
		r.compact(index, r.entry(index).Term, snapshot)
	}
}

// checkIndexInSnapshot decodes a snapshot as the course's tester has encoded it since 2022.
func (r *Raft) checkIndexInSnapshot() {
	var index int
	var commands []interface{}
	decoder := newDecoder(bytes.NewReader(r.snapshot))
	if decoder.Decode(&index) != nil || decoder.Decode(&commands) != nil || index != r.Base || commands[index] == nil {
		panic(fmt.Sprint("the snapshot does not end at ", r.Base))
	}
}

// compact replaces the entries up to index with a snapshot. It keeps the later ones if they follow that.
func (r *Raft) compact(index int, term int, snapshot []byte) {
	log := []Entry{{Term: term}}
	if index >= r.Base && index <= r.lastIndex() {
		if r.entry(index).Term == term || has("keep_conflicting_log") {
			log = append([]Entry{}, r.Log[index-r.Base:]...)
		}
	}
	if has("forget_snapshot_term") {
		log[0].Term = 0
	}
	r.Log = log
	r.Base = index
	r.snapshot = snapshot
	r.persist()
}

func (r *Raft) callInstallSnapshot(peer int) {
	args := &InstallSnapshotArgs{r.Term, r.Base, r.Log[0].Term, r.snapshot}
	reply := &InstallSnapshotReply{}
	r.call(peer, "Raft.InstallSnapshot", args, reply, &reply.Term, func() { r.acknowledge(peer, args.LastIncludedIndex) })
}

func (r *Raft) InstallSnapshot(args *InstallSnapshotArgs, reply *InstallSnapshotReply) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.seeTerm(args.Term)
	reply.Term = r.Term
	if args.Term < r.Term {
		return
	}
	r.postponeElection()
	index := args.LastIncludedIndex
	term := args.LastIncludedTerm
	// With the interface of 2021, CondInstallSnapshot decides. Otherwise the decision is made here.
	isWanted := has("cond_install_snapshot") || r.install(term, index, args.Data)
	if (isWanted || has("install_stale_snapshot")) && !has("hide_snapshot") {
		r.unsent <- ApplyMsg{SnapshotValid: true, Snapshot: args.Data, SnapshotTerm: term, SnapshotIndex: index}
	}
}

// install switches to a snapshot unless that is outdated, and reports whether the service has to switch too.
func (r *Raft) install(term int, index int, snapshot []byte) bool {
	if r.isOutdated(index) {
		return false
	}
	if has("forget_installed_snapshot") {
		snapshot = r.snapshot
	}
	if has("discard_log") || (has("discard_log_at_base") && index == r.Base) {
		r.Log = r.Log[:1]
	}
	r.compact(index, term, snapshot)
	if has("never_roll_back") && index <= r.commitIndex {
		return false
	}
	r.commitIndex = index
	return true
}

func (r *Raft) isOutdated(index int) bool {
	switch {
	case has("ignore_snapshot_age"):
		return false
	case has("roll_back_to_base") || has("discard_log_at_base"):
		return index < r.Base
	case has("compare_with_base"):
		return index <= r.Base
	}
	return index <= r.commitIndex
}

// raftOf2021 switches to a snapshot only when the service asks it to.
type raftOf2021 struct{ *Raft }

func (r raftOf2021) CondInstallSnapshot(term int, index int, snapshot []byte) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.install(term, index, snapshot)
}

// savingEachSnapshotOnce behaves like a persist() that still passes nil for the snapshot, which erases that.
func savingEachSnapshotOnce(save func(state, snapshot []byte)) func(state, snapshot []byte) {
	var previous []byte
	return func(state, snapshot []byte) {
		if bytes.Equal(snapshot, previous) {
			save(state, nil)
		} else {
			save(state, snapshot)
		}
		previous = snapshot
	}
}
