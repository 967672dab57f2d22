package sockets

import (
	"net"
	"os"
	"strconv"
	"strings"
	"syscall"

	"MODULE/labsnode"
)

// The most that fits into a packet of IPv4.
const datagramBytesMax = 65507

func init() { net.LabsBind = bind }

// udpSocket reads and writes frames: a line each for the receiver's name, the sender's name and the length, and then the
// bytes. The machine returns a frame to its sender if nobody listens, as ICMP does. Package net wraps the errors of
// Receive and Send.
type udpSocket struct {
	connection
	// peer is empty unless the socket is connected.
	name, peer string
}

func udpName(address *net.UDPAddr) string {
	name, _ := nameOf("udp", address.String())
	return name
}

func udpAddress(name string) *net.UDPAddr {
	return (*net.UDPAddr)(addressOf(name).(*net.TCPAddr))
}

func bind(network string, local, remote *net.UDPAddr) (net.LabsDatagrams, error) {
	if local == nil {
		local = new(net.UDPAddr)
	}
	s, ok := socketOf(node.Ask("listen", 0, udpName(local)))
	if !ok {
		return nil, os.NewSyscallError("bind", syscall.EADDRINUSE)
	}
	bound := (*net.UDPAddr)(s.address.(*net.TCPAddr))
	s.address = bound
	u := &udpSocket{connection: connection{socket: s, local: bound, wake: node.NewSignal()}, name: udpName(bound)}
	if remote != nil {
		u.peer = udpName(remote)
		u.remote = udpAddress(u.peer)
	} else if local.IP == nil || local.IP.IsUnspecified() {
		if bound.IP = net.IPv6unspecified; network == "udp4" {
			bound.IP = net.IPv4zero
		}
	}
	return u, nil
}

// frame is a datagram, and the frames behind it.
type frame struct{ to, from, data, rest string }

func firstFrame(frames string) frame {
	fields := strings.SplitN(frames, "\n", 4)
	length, _ := strconv.Atoi(fields[2])
	return frame{fields[0], fields[1], fields[3][:length], fields[3][length:]}
}

// sift drops the first frames until one is for the program. Only a connected socket hears of a returned frame.
func (u *udpSocket) sift(call string) error {
	for u.unread != "" {
		f := firstFrame(u.unread)
		isReturned := !strings.HasPrefix(f.to+" ", u.name+" ")
		if !isReturned && (u.peer == "" || u.peer == f.from) {
			break
		}
		u.unread = f.rest
		if isReturned && u.peer != "" {
			return os.NewSyscallError(call, syscall.ECONNREFUSED)
		}
	}
	return nil
}

func (u *udpSocket) Receive(b []byte) (int, *net.UDPAddr, error) {
	u.mu.Lock()
	defer u.mu.Unlock()
	// The next reader may have the same reason to return.
	defer u.wakeReader()
	for ; !u.isClosed; u.await() {
		if hasPassed(u.deadline) {
			return 0, nil, os.ErrDeadlineExceeded
		}
		if err := u.sift("read"); err != nil {
			return 0, nil, err
		}
		if u.unread != "" {
			f := firstFrame(u.unread)
			u.unread = f.rest
			synchronize()
			count := copy(b, f.data)
			node.Writes(b[:count])
			return count, udpAddress(f.from), nil
		}
	}
	return 0, nil, net.ErrClosed
}

// Send takes nil for the peer of a connected socket.
func (u *udpSocket) Send(b []byte, to *net.UDPAddr) (int, error) {
	u.mu.Lock()
	defer u.mu.Unlock()
	receiver := u.peer
	switch {
	case to != nil && u.peer != "":
		return 0, net.ErrWriteToConnected
	case u.isClosed:
		return 0, net.ErrClosed
	case hasPassed(u.writeDeadline):
		return 0, os.ErrDeadlineExceeded
	case len(b) > datagramBytesMax:
		return 0, os.NewSyscallError("write", syscall.EMSGSIZE)
	case to != nil:
		receiver = udpName(to)
	case u.peer == "":
		return 0, os.NewSyscallError("write", syscall.EDESTADDRREQ)
	}
	u.lookForEnd()
	if err := u.sift("write"); err != nil {
		return 0, err
	}
	if u.unread == "" {
		u.askForMore()
	}
	node.Reads(b)
	synchronize()
	node.Tell("write", u.handle, append([]byte(receiver+"\n"+u.name+"\n"+strconv.Itoa(len(b))+"\n"), b...))
	return len(b), nil
}

func (u *udpSocket) Read(b []byte) (int, error) {
	count, _, err := u.Receive(b)
	return count, u.wrap("read", err)
}

func (u *udpSocket) Write(b []byte) (int, error) {
	count, err := u.Send(b, nil)
	return count, u.wrap("write", err)
}

func (u *udpSocket) wrap(operation string, err error) error {
	if err == nil {
		return nil
	}
	return &net.OpError{Op: operation, Net: "udp", Source: u.local, Addr: u.remote, Err: err}
}
