// Package sockets gives net.Dial and net.Listen the stream sockets of the simulated machine
// (src/languages/go/wasm/machine/sockets.ts). Every file that imports a package of net imports this one, too.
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

// The machine has one host. So a path names a socket of Unix, and a port any other. Only a further loopback address,
// such as 127.0.0.2, follows the port.
func nameOf(network, address string) (string, error) {
	if network == "unix" {
		return "unix " + address, nil
	}
	host, port, err := net.SplitHostPort(address)
	if strings.HasPrefix(host, "127.") && host != "127.0.0.1" && net.ParseIP(host) != nil {
		port += " " + host
	}
	return strings.TrimRight(network, "46") + " " + port, err
}

func addressOf(name string) net.Addr {
	network, rest, _ := strings.Cut(name, " ")
	if network == "file" {
		_, rest, _ = strings.Cut(rest, " ")
		network = "unix"
	}
	if network == "unix" {
		return &net.UnixAddr{Net: network, Name: rest}
	}
	number, host, isFurther := strings.Cut(rest, " ")
	port, _ := strconv.Atoi(number)
	if isFurther {
		return &net.TCPAddr{IP: net.ParseIP(host), Port: port}
	}
	return &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: port}
}

// socket is what listeners and connections share.
type socket struct {
	handle int
	// The address of the listener, and for a connection that of the end which has dialed.
	address, client net.Addr
}

// socketOf reads the machine's answer: a handle, the port of the client, and a name.
func socketOf(results <-chan node.Result) (socket, bool) {
	answer, ok := (<-results).Data()
	number, rest, _ := strings.Cut(answer, " ")
	port, name, _ := strings.Cut(rest, " ")
	handle, _ := strconv.Atoi(number)
	address, client := addressOf(name), "tcp "+port
	if address.Network() == "unix" {
		client = "unix @"
	}
	return socket{handle, address, addressOf(client)}, ok
}

// open listens or dials. The file of a Unix socket is an empty one: useFile makes it, or looks for it. Its inode
// leads to the listener, since testers make partitions by linking, renaming and removing such files.
func open(operation, call, network, address string, refusal syscall.Errno, useFile fileCall) (socket, error) {
	name, err := nameOf(network, address)
	if err != nil {
		return socket{}, &net.OpError{Op: operation, Net: network, Err: err}
	}
	if hasFile(network, address) {
		var file syscall.Stat_t
		err = useFile(address, &file)
		name = "file " + strconv.FormatUint(file.Ino, 10) + " " + address
	}
	if err == nil {
		if s, ok := socketOf(node.Ask(operation, 0, name)); ok {
			return s, nil
		}
	} else {
		// A call that fails takes time, too: clients retry without a pause. No socket has the empty name.
		<-node.Ask("dial", 0, "")
	}
	if err == nil || err == syscall.EEXIST {
		err = refusal
	}
	return socket{}, socket{address: addressOf(name)}.failure(operation, os.NewSyscallError(call, err))
}

func hasFile(network, address string) bool {
	return network == "unix" && address != "" && address[0] != '@' && address[0] != 0
}

type fileCall func(path string, file *syscall.Stat_t) error

func makeFile(path string, file *syscall.Stat_t) error {
	fd, err := syscall.Open(path, syscall.O_WRONLY|syscall.O_CREAT|syscall.O_EXCL, 0o755)
	if err != nil {
		return err
	}
	defer syscall.Close(fd)
	return syscall.Fstat(fd, file)
}

func (s socket) failure(operation string, err error) error {
	return &net.OpError{Op: operation, Net: s.address.Network(), Addr: s.address, Err: err}
}

type listener struct {
	socket
	// Guards the fields below.
	mu                  sync.Mutex
	deadline            time.Time
	isClosed, keepsFile bool
}

func listen(network, address string) (net.LabsListener, error) {
	s, err := open("listen", "bind", network, address, syscall.EADDRINUSE, makeFile)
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
			return &connection{socket: s, local: s.address, remote: s.client, wake: node.NewSignal()}, nil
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

func (l *listener) SetUnlinkOnClose(unlinks bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.keepsFile = !unlinks
}

func (l *listener) Close() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.isClosed {
		return l.failure("close", net.ErrClosed)
	}
	l.isClosed = true
	if path := l.address.String(); hasFile(l.address.Network(), path) && !l.keepsFile {
		syscall.Unlink(path)
	}
	node.Tell("close", l.handle, nil)
	return nil
}

type connection struct {
	socket
	local, remote net.Addr
	// Guards the fields below. A reader does not hold it while it waits.
	mu sync.Mutex
	// Bytes that have arrived, and have not been read.
	unread string
	// The system call for more of them. It outlasts a Read whose deadline has passed.
	more <-chan node.Result
	// Makes a reader look at the deadline again.
	wake                    chan struct{}
	deadline, writeDeadline time.Time
	isClosed, isAtEnd       bool
	// One direction has ended, and the other one goes on.
	readsNoMore, writesNoMore bool
	// In TCP, the first write to an end that has closed succeeds, and is answered with a reset.
	isReset bool
}

func dial(network, address string) (net.LabsConn, error) {
	s, err := open("dial", "connect", network, address, syscall.ECONNREFUSED, syscall.Stat)
	if err != nil {
		return nil, err
	}
	return &connection{socket: s, local: s.client, remote: s.address, wake: node.NewSignal()}, nil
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
		case hasPassed(c.deadline):
			return 0, c.failure("read", os.ErrDeadlineExceeded)
		case c.unread != "":
			synchronize()
			count := copy(b, c.unread)
			node.Writes(b[:count])
			c.unread = c.unread[count:]
			return count, nil
		case c.isAtEnd || c.readsNoMore:
			return 0, io.EOF
		}
		c.await()
	}
}

// await releases the lock until bytes have arrived, or something else may have changed.
func (c *connection) await() {
	more := c.askForMore()
	c.mu.Unlock()
	select {
	case result := <-more:
		c.mu.Lock()
		c.receive(result)
	case <-c.wake:
		c.mu.Lock()
	}
}

func (c *connection) askForMore() <-chan node.Result {
	if c.more == nil {
		c.more = node.Ask("read", c.handle, "")
	}
	return c.more
}

func (c *connection) receive(result node.Result) {
	data, ok := result.Data()
	c.unread, c.isAtEnd, c.more = c.unread+data, !ok, nil
	c.readsNoMore = c.readsNoMore || ok && data == ""
	// Another reader may wait for the same result.
	c.wakeReader()
}

// lookForEnd lets a writer learn that the other end has closed, even if nobody reads.
func (c *connection) lookForEnd() {
	if c.isAtEnd {
		return
	}
	select {
	case result := <-c.askForMore():
		c.receive(result)
	default:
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
	if hasPassed(c.writeDeadline) {
		return 0, c.failure("write", os.ErrDeadlineExceeded)
	}
	if c.lookForEnd(); c.isAtEnd && c.local.Network() == "tcp" && !c.isReset && !c.writesNoMore {
		c.isReset = true
		return len(b), nil
	}
	if c.isAtEnd || c.writesNoMore {
		return 0, c.failure("write", os.NewSyscallError("write", syscall.EPIPE))
	}
	node.Reads(b)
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

func (c *connection) SetWriteDeadline(deadline time.Time) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.writeDeadline = deadline
	return nil
}

func (c *connection) SetDeadline(deadline time.Time) error {
	c.SetWriteDeadline(deadline)
	return c.SetReadDeadline(deadline)
}

func (c *connection) LocalAddr() net.Addr  { return c.local }
func (c *connection) RemoteAddr() net.Addr { return c.remote }
