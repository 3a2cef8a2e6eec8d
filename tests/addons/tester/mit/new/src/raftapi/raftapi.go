// Package raftapi has what a service sees of Raft.
package raftapi

type Raft interface {
	Start(command interface{}) (index int, term int, isLeader bool)
}

type ApplyMsg struct {
	CommandValid bool
	Command      interface{}
	CommandIndex int

	SnapshotValid bool
	Snapshot      []byte
	SnapshotTerm  int
	SnapshotIndex int
}
