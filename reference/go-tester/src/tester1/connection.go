package tester

import (
	"encoding/gob"
	"net"
	"sync"

	"6.824/labrpc"
)

// A frame is a request, or the reply to the request with the same ID.
type frame struct {
	ID      int
	Request *labrpc.Request
	Reply   []byte
	OK      bool
}

// A connection carries concurrent requests in both directions between the tester and one server.
type connection struct {
	writing sync.Mutex
	encoder *gob.Encoder
	decoder *gob.Decoder
	closed  chan struct{}

	mu      sync.Mutex
	lastID  int
	waiting map[int]chan frame
}

func newConnection(socket net.Conn) *connection {
	return &connection{
		encoder: gob.NewEncoder(socket),
		decoder: gob.NewDecoder(socket),
		closed:  make(chan struct{}),
		waiting: map[int]chan frame{},
	}
}

// Handle passes a request to the other process.
func (c *connection) Handle(request labrpc.Request) ([]byte, bool) {
	answered := make(chan frame, 1)
	c.mu.Lock()
	c.lastID++
	id := c.lastID
	c.waiting[id] = answered
	c.mu.Unlock()

	c.send(frame{ID: id, Request: &request})
	select {
	case answer := <-answered:
		return answer.Reply, answer.OK
	case <-c.closed:
		return nil, false
	}
}

// send ignores errors, because serve notices when the other process is gone.
func (c *connection) send(message any) {
	c.writing.Lock()
	defer c.writing.Unlock()
	c.encoder.Encode(message)
}

// serve reads requests and replies until the other process is gone.
func (c *connection) serve(handler labrpc.Handler) {
	defer close(c.closed)
	for {
		var received frame
		if c.decoder.Decode(&received) != nil {
			return
		}
		if received.Request != nil {
			go func() {
				reply, ok := handler.Handle(*received.Request)
				c.send(frame{ID: received.ID, Reply: reply, OK: ok})
			}()
			continue
		}
		c.mu.Lock()
		c.waiting[received.ID] <- received
		delete(c.waiting, received.ID)
		c.mu.Unlock()
	}
}
