// Package lab declares what your code gets, for your editor and for go vet. labs replaces it, so do not change it.
//
// Time is virtual. Goroutines, channels and the packages sync, time and math/rand work as usual. Nodes share no variables.
//
// Tests call each method on a goroutine of its own, so it may block. Only State must not: it is called whenever your
// goroutines wait. It may take a lock, but a test fails if that lock is held for 95 % of the time.
package lab

// Env is the argument of a function that makes a node.
type Env struct {
	// This node's place among those of its kind, from 0. No two clerks have the same one.
	Me int
	// The nodes of each kind, in the same order everywhere. A node may call itself.
	Peers     map[string][]*Peer
	Persister *Persister
}

// Peer is one end of a connection to another node.
type Peer struct{}

// Call runs a handler such as "Server.Forward", and waits for the reply. If it returns false, the handler may have run.
//
// A handler is a method of the form func (s *Server) Forward(args *Args, reply *Reply). Values travel as with
// encoding/gob: only exported fields are sent, and each call needs a new reply.
func (p *Peer) Call(method string, args, reply any) bool { panic("run labs test") }

// Persister keeps bytes across a crash.
type Persister struct{}

// Save replaces the saved bytes, in one step.
func (p *Persister) Save(state []byte) { panic("run labs test") }

// Read returns the saved bytes. At first there are none.
func (p *Persister) Read() []byte { panic("run labs test") }
