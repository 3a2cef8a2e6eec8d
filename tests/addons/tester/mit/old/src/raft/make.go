package raft

import (
	"../labgob"
	"../labrpc"
)

type ApplyMsg struct {
	CommandValid bool
	Command      interface{}
	CommandIndex int
}

type clientEnd = labrpc.ClientEnd

var newEncoder, newDecoder = labgob.NewEncoder, labgob.NewDecoder

// Make has further, optional parameters, which the course's call allows.
func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg, options ...string) *Raft {
	r := load(peers, me, persister.ReadRaftState(), func(state, _ []byte) { persister.SaveRaftState(state) })
	r.run(applyCh)
	return r
}
