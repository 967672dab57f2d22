// Package sockets gives net.Dial and net.Listen the stream sockets of the simulated machine
// (src/harness/nodes/go/machine/sockets.ts). Every file that imports a package of net imports this one, too.
package sockets

import (
	"io"
	"net"
	"os"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"MODULE/labsnode"
)

func init() { net.LabsDial, net.LabsListen = dial, listen }

// The machine has one host. So a port alone names a socket of TCP, and a path one of Unix.
func nameOf(network, address string) (string, error) {
	if network == "unix" {
		return "unix " + address, nil
	}
	if !strings.HasPrefix(network, "tcp") {
		return "", net.UnknownNetworkError(network)
	}
	_, port, err := net.SplitHostPort(address)
	return "tcp " + port, err
}

func addressOf(name string) net.Addr {
	network, rest, _ := strings.Cut(name, " ")
	if network == "unix" {
		return &net.UnixAddr{Net: network, Name: rest}
	}
	port, _ := strconv.Atoi(rest)
	return &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: port}
}

// socket is what listeners and connections share.
type socket struct {
	handle  int
	address net.Addr
}

// socketOf reads the machine's answer: a handle and a name.
func socketOf(results <-chan node.Result) (socket, bool) {
	answer, ok := (<-results).Data()
	number, name, _ := strings.Cut(answer, " ")
	handle, _ := strconv.Atoi(number)
	return socket{handle, addressOf(name)}, ok
}

func open(operation, network, address string, refusal syscall.Errno) (socket, error) {
	name, err := nameOf(network, address)
	if err != nil {
		return socket{}, &net.OpError{Op: operation, Net: network, Err: err}
	}
	s, ok := socketOf(node.Ask(operation, 0, name))
	if !ok {
		return s, socket{address: addressOf(name)}.failure(operation, refusal)
	}
	return s, nil
}

func (s socket) failure(operation string, err error) error {
	return &net.OpError{Op: operation, Net: s.address.Network(), Addr: s.address, Err: err}
}

type listener struct {
	socket
	// Guards the fields below.
	mu       sync.Mutex
	deadline time.Time
	isClosed bool
}

func listen(network, address string) (net.LabsListener, error) {
	s, err := open("listen", network, address, syscall.EADDRINUSE)
	if err != nil {
		return nil, err
	}
	if host, _, _ := net.SplitHostPort(address); network != "unix" && (host == "" || net.ParseIP(host).IsUnspecified()) {
		s.address.(*net.TCPAddr).IP = net.IPv6unspecified
	}
	return &listener{socket: s}, nil
}

func (l *listener) Addr() net.Addr { return l.address }

func (l *listener) Accept() (net.LabsConn, error) {
	for {
		if l.isLate() {
			return nil, l.failure("accept", os.ErrDeadlineExceeded)
		}
		s, ok := socketOf(node.Ask("accept", l.handle, ""))
		if !ok {
			return nil, l.failure("accept", net.ErrClosed)
		}
		// An answer without a handle is an interruption.
		if s.handle != 0 {
			return newConnection(s), nil
		}
	}
}

func (l *listener) isLate() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return !l.isClosed && hasPassed(l.deadline)
}

func hasPassed(deadline time.Time) bool { return !deadline.IsZero() && !time.Now().Before(deadline) }

func (l *listener) SetDeadline(deadline time.Time) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.deadline = deadline
	if !deadline.IsZero() {
		time.AfterFunc(time.Until(deadline), func() { node.Tell("interrupt", l.handle, nil) })
	}
	return nil
}

func (l *listener) Close() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.isClosed {
		return l.failure("close", net.ErrClosed)
	}
	l.isClosed = true
	node.Tell("close", l.handle, nil)
	return nil
}

type connection struct {
	socket
	// Guards the fields below. A reader does not hold it while it waits.
	mu sync.Mutex
	// Bytes that have arrived, and have not been read.
	unread string
	// The system call for more of them. It outlasts a Read whose deadline has passed.
	more <-chan node.Result
	// Makes a reader look at the deadline again.
	wake              chan struct{}
	deadline          time.Time
	isClosed, isAtEnd bool
	// One direction has ended, and the other one goes on.
	readsNoMore, writesNoMore bool
}

func newConnection(s socket) *connection { return &connection{socket: s, wake: make(chan struct{}, 1)} }

func dial(network, address string) (net.LabsConn, error) {
	s, err := open("dial", network, address, syscall.ECONNREFUSED)
	if err != nil {
		return nil, err
	}
	return newConnection(s), nil
}

// For the race detector, every write to a socket happens before every later read, as in Go's package syscall.
var inputOutput sync.Mutex

func synchronize() {
	inputOutput.Lock()
	defer inputOutput.Unlock()
}

func (c *connection) Read(b []byte) (int, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for {
		switch {
		case c.isClosed:
			return 0, c.failure("read", net.ErrClosed)
		case c.unread != "":
			synchronize()
			count := copy(b, c.unread)
			c.unread = c.unread[count:]
			return count, nil
		case c.isAtEnd || c.readsNoMore:
			return 0, io.EOF
		case hasPassed(c.deadline):
			return 0, c.failure("read", os.ErrDeadlineExceeded)
		}
		c.await()
	}
}

// await releases the lock until bytes have arrived, or something else may have changed.
func (c *connection) await() {
	if c.more == nil {
		c.more = node.Ask("read", c.handle, "")
	}
	more := c.more
	c.mu.Unlock()
	select {
	case result := <-more:
		c.mu.Lock()
		data, ok := result.Data()
		c.unread, c.isAtEnd, c.more = c.unread+data, !ok, nil
		c.readsNoMore = c.readsNoMore || ok && data == ""
		// Another reader may wait for the same result.
		c.wakeReader()
	case <-c.wake:
		c.mu.Lock()
	}
}

func (c *connection) wakeReader() {
	select {
	case c.wake <- struct{}{}:
	default:
	}
}

// Write never waits: the machine's buffers have no limit.
func (c *connection) Write(b []byte) (int, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.isClosed {
		return 0, c.failure("write", net.ErrClosed)
	}
	if c.isAtEnd || c.writesNoMore {
		return 0, c.failure("write", syscall.EPIPE)
	}
	synchronize()
	node.Tell("write", c.handle, b)
	return len(b), nil
}

func (c *connection) Close() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.isClosed {
		return c.failure("close", net.ErrClosed)
	}
	c.isClosed = true
	node.Tell("close", c.handle, nil)
	return nil
}

func (c *connection) CloseRead() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.readsNoMore = true
	c.wakeReader()
	return nil
}

func (c *connection) CloseWrite() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.writesNoMore = true
	node.Tell("shutdown", c.handle, nil)
	return nil
}

func (c *connection) SetReadDeadline(deadline time.Time) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.deadline = deadline
	if !deadline.IsZero() {
		time.AfterFunc(time.Until(deadline), c.wakeReader)
	}
	return nil
}

func (c *connection) SetDeadline(deadline time.Time) error { return c.SetReadDeadline(deadline) }
func (c *connection) SetWriteDeadline(time.Time) error     { return nil }
func (c *connection) LocalAddr() net.Addr                  { return c.address }
func (c *connection) RemoteAddr() net.Addr                 { return c.address }
