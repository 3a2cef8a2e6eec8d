package raft

import "sync"

// Persister lives in memory, so it survives a crash only through the adapter.
type Persister struct {
	mu                  sync.Mutex
	raftstate, snapshot []byte
}

func MakePersister() *Persister { return new(Persister) }

func (p *Persister) SaveRaftState(state []byte) {
	p.mu.Lock()
	p.raftstate = state
	p.mu.Unlock()
}

func (p *Persister) ReadRaftState() []byte {
	p.mu.Lock()
	state := p.raftstate
	p.mu.Unlock()
	return state
}
