package runtime

import "unsafe"

// Sockets are real. But each run has its own address on loopback, which its programs see as 127.0.0.1, and its own names for
// Unix sockets. So runs side by side never meet, and no test listens on a real network.

const labsFirstPort, labsPortCount = 40000, 20000

// The step from one free port to the next. A server may also take the ports just after its own, so they must stay free. This
// is the golden section of the count, which spreads ports evenly. It shares no factor with the count, so every port is reached.
const labsPortStep = 12361

var labsLoopback = [4]byte{127, 0, 0, 1}

// labsPorts replaces Linux's choice of a free port, which is random.
type labsPorts struct {
	given int
	// The ports to which a process of the run has bound a socket.
	isOurs [1 << 16]bool
}

// labsSocket describes a socket for the Internet. Its kind is 0 for any other descriptor.
type labsSocket struct {
	kind    uint8
	isBound bool
	// The program has bound it to 0.0.0.0.
	isForAnyHost bool
}

var labsSockets [len(labsPolled)]labsSocket

func labsSocketAt(fd uintptr) *labsSocket { return &labsSockets[uint16(fd)] }

type labsInternetAddress struct {
	family uint16
	port   [2]byte
	host   [4]byte
	_      [8]byte
}

type labsUnixAddress struct {
	family uint16
	name   [108]byte
}

func (c *labsSystemCall) openSocket() {
	if c.args[0] != _AF_UNIX && c.args[0] != _AF_INET {
		LabsLeave("a socket for IPv6 or for the kernel")
	}
	if c.make(); c.result >= 0 && c.args[0] == _AF_INET {
		*labsSocketAt(uintptr(c.result)) = labsSocket{kind: uint8(c.args[1])}
		labsChooseReno(uintptr(c.result))
	}
}

// passAddress makes a call whose arguments from arg on are an address and its length.
func (c *labsSystemCall) passAddress(arg int) {
	switch address := unsafe.Pointer(c.args[arg]); {
	case address == nil:
		c.make()
	case *(*uint16)(address) == _AF_UNIX:
		c.passName(arg, unsafe.String(&(*labsUnixAddress)(address).name[0], c.args[arg+1]-2))
	default:
		c.passPort(arg, *(*labsInternetAddress)(address))
	}
}

func (c *labsSystemCall) passName(arg int, name string) {
	address := labsUnixAddress{family: _AF_UNIX}
	length := 0
	if name == "" || name[0] == 0 {
		LabsLeave("an abstract name for a socket")
	}
	if LabsUse(name); LabsIsPrivate(name) {
		length = copy(address.name[:], LabsPrefix())
	}
	if length+len(name) > len(address.name) {
		LabsLeave("a very long name for a socket")
	}
	length += copy(address.name[length:], name)
	c.args[arg] = uintptr(unsafe.Pointer(&address))
	c.args[arg+1] = uintptr(2 + length)
	if c.make(); c.result < 0 {
		labsChargeRefusal()
	}
}

func (c *labsSystemCall) passPort(arg int, address labsInternetAddress) {
	if address.host != labsLoopback && address.host != [4]byte{} {
		LabsLeave("an address other than 127.0.0.1")
	}
	fd, port, ports := c.args[0], int(address.port[0])<<8|int(address.port[1]), &labsWorld().ports
	socket := labsSocketAt(fd)
	if c.number == _SYS_BIND {
		if port == 0 {
			port = labsBindFree(fd, 0)
			c.answer(0)
		} else {
			c.answer(labsBind(fd, labsRun.address, port))
		}
		if c.result == -_EADDRINUSE && !ports.isOurs[port] {
			LabsLeave("a port that another program has")
		}
		ports.isOurs[port] = true
		socket.isBound = c.result == 0
		socket.isForAnyHost = address.host != labsLoopback
		return
	}
	if !ports.isOurs[port] && labsIsTaken(socket.kind, port) {
		LabsLeave("a server that it had not started")
	}
	if !socket.isBound {
		own := labsBindFree(fd, port)
		// Replies to a datagram come to that port.
		ports.isOurs[own] = socket.kind != _SOCK_STREAM
		socket.isBound = true
	}
	address.host = labsRun.address
	c.args[arg] = uintptr(unsafe.Pointer(&address))
	if c.make(); c.result == -_EADDRNOTAVAIL {
		LabsLeave("more than 20,000 connections")
	}
}

func labsBind(fd uintptr, host [4]byte, port int) int {
	address := labsInternetAddress{family: _AF_INET, port: [2]byte{byte(port >> 8), byte(port)}, host: host}
	return labsCall(_SYS_BIND, fd, uintptr(unsafe.Pointer(&address)), unsafe.Sizeof(address), 0)
}

// labsReuse lets a TCP port be bound while Linux still remembers an old connection.
func labsReuse(fd uintptr, kind uint8) {
	if yes := int32(1); kind == _SOCK_STREAM {
		labsSyscall6(_SYS_SETSOCKOPT, fd, _SOL_SOCKET, _SO_REUSEADDR, uintptr(unsafe.Pointer(&yes)), 4, 0)
	}
}

func labsBindFree(fd uintptr, except int) (port int) {
	ports := &labsWorld().ports
	labsReuse(fd, labsSocketAt(fd).kind)
	for range labsPortCount {
		ports.given++
		port = labsFirstPort + ports.given*labsPortStep%labsPortCount
		if port != except && !ports.isOurs[port] && labsBind(fd, labsRun.address, port) == 0 {
			return port
		}
	}
	LabsLeave("more than 20,000 ports")
	return 0
}

// labsIsTaken tells whether a program outside the run has a port of the real 127.0.0.1. Nothing is sent to it.
func labsIsTaken(kind uint8, port int) bool {
	fd := uintptr(labsCall(_SYS_SOCKET, _AF_INET, uintptr(kind), 0, 0))
	labsReuse(fd, kind)
	result := labsBind(fd, labsLoopback, port)
	closefd(int32(fd))
	return result == -_EADDRINUSE
}

// receiveAddress makes a call that fills in an address and its length, which are the arguments from arg on.
func (c *labsSystemCall) receiveAddress(arg int) {
	if c.make(); c.result < 0 || c.args[arg] == 0 {
		return
	}
	if c.number == _SYS_ACCEPT4 {
		*labsSocketAt(uintptr(c.result)) = labsSocket{kind: labsSocketAt(c.args[0]).kind, isBound: true}
	}
	if address := (*labsInternetAddress)(unsafe.Pointer(c.args[arg])); address.family == _AF_INET {
		address.host = labsLoopback
		if c.number == _SYS_GETSOCKNAME && labsSocketAt(c.args[0]).isForAnyHost {
			address.host = [4]byte{}
		}
	} else if address.family == _AF_UNIX {
		name, prefix := (*labsUnixAddress)(unsafe.Pointer(address)).name[:], LabsPrefix()
		if string(name[:len(prefix)]) == prefix {
			clear(name[copy(name, name[len(prefix):]):])
			*(*uint32)(unsafe.Pointer(c.args[arg+1])) -= uint32(len(prefix))
		}
	}
}
