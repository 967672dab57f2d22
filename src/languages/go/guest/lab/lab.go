// Package lab is all that the solution of a lecturer's lab needs. Students have its declarations, in
// templates/lab-go/lab/lab.go.
package lab

import (
	"sync"

	"MODULE/labrpc"
	"MODULE/labsnode"
)

// Peer is one end of a connection to another node.
type Peer = labrpc.ClientEnd

// Env is the argument of a function that makes a node.
type Env struct {
	Me        int
	Peers     map[string][]*Peer
	Persister *Persister
}

// Persister keeps bytes across a crash.
type Persister struct {
	mu    sync.Mutex
	node  *node.Node
	state []byte
}

// LabsPersister makes the persister of a node whose disk holds a state.
func LabsPersister(n *node.Node, state []byte) *Persister { return &Persister{node: n, state: state} }

func (p *Persister) Save(state []byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	node.Reads(state)
	p.state = append([]byte(nil), state...)
	p.node.Save(p.state, nil)
}

func (p *Persister) Read() []byte {
	p.mu.Lock()
	defer p.mu.Unlock()
	return append([]byte(nil), p.state...)
}
