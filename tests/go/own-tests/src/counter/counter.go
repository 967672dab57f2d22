// Package counter is a server for the tests of `labs go test`.
package counter

import (
	"fmt"
	"net"
	"sync"
)

// Every process has a total of its own.
var total int

type Counter struct {
	mu          sync.Mutex
	connections int
}

// Add forgets to release its lock when the amount is negative.
func (c *Counter) Add(amount int) int {
	c.mu.Lock()
	if amount < 0 {
		return 0
	}
	total += amount
	defer c.mu.Unlock()
	return total
}

// Count forgets the lock.
func (c *Counter) Count() { c.connections++ }

// Serve answers each line of a connection, which is an amount, with the total.
func (c *Counter) Serve(conn net.Conn) {
	c.Count()
	for {
		var amount int
		if _, err := fmt.Fscanln(conn, &amount); err != nil {
			return
		}
		fmt.Fprintln(conn, c.Add(amount))
	}
}
