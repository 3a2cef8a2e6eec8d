package tester

import "sync"

// Persister lives in memory, so it survives a crash only through the adapter.
type Persister struct {
	mu                  sync.Mutex
	raftstate, snapshot []byte
}

func MakePersister() *Persister { return new(Persister) }

func (p *Persister) Save(state, snapshot []byte) {
	p.mu.Lock()
	p.raftstate, p.snapshot = state, snapshot
	p.mu.Unlock()
}

func (p *Persister) ReadRaftState() []byte {
	p.mu.Lock()
	state := p.raftstate
	p.mu.Unlock()
	return state
}

func (p *Persister) ReadSnapshot() []byte {
	p.mu.Lock()
	snapshot := p.snapshot
	p.mu.Unlock()
	return snapshot
}
