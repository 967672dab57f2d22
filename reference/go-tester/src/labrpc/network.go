package labrpc

import (
	"math/rand"
	"sync"
	"time"
)

// A call that gets no reply returns after this time at the latest.
const longestTimeout = 100 * time.Millisecond

// Network passes each request to the server that its end leads to.
type Network struct {
	mu      sync.Mutex
	loss    float64
	targets map[any]any // the name of an end → the name of a server
	enabled map[any]bool
	servers map[any]Handler
}

// MakeNetwork returns a network that loses this share of the requests, and of the replies.
func MakeNetwork(loss float64) *Network {
	return &Network{loss: loss, targets: map[any]any{}, enabled: map[any]bool{}, servers: map[any]Handler{}}
}

// SetServer adds a server, or replaces one that has crashed.
func (n *Network) SetServer(name any, server Handler) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.servers[name] = server
}

// Connect lets an end lead to a server, once the end is enabled.
func (n *Network) Connect(end any, server any) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.targets[end] = server
}

func (n *Network) Enable(end any, isEnabled bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.enabled[end] = isEnabled
}

func (n *Network) Handle(request Request) ([]byte, bool) {
	if server := n.route(request.End); server != nil {
		if reply, ok := server.Handle(request); ok && n.route(request.End) == server {
			return reply, true
		}
	}
	time.Sleep(time.Duration(rand.Int63n(int64(longestTimeout))))
	return nil, false
}

// route returns the server that an end leads to, or nil if the message is lost.
func (n *Network) route(end any) Handler {
	n.mu.Lock()
	defer n.mu.Unlock()
	if !n.enabled[end] || rand.Float64() < n.loss {
		return nil
	}
	return n.servers[n.targets[end]]
}
