package runtime

import "unsafe"

// Data must have arrived when its write returns. Otherwise Linux's real timers would decide when a goroutine sees it.
//
// TCP holds data back after about ten unacknowledged writes, however small, and the receiver delays its acknowledgement by
// 40 to 200 ms. So the writer waits in real time, while the virtual clock stands still. TCP then allows more writes at once.
// TCP_QUICKACK is no way out: it sends no acknowledgement while the receiver has unread data.

const (
	// After this time, the data is taken to wait for its reader.
	labsDeliveryMsMax = 600
	// For all writes of a process. Beyond that, the real clock is quicker.
	labsAllDeliveriesMsMax = 10_000
)

var labsAllDeliveriesMs int

// labsChooseReno gives a socket the congestion control that every Linux allows. Others, such as BBR, hold data back more often.
func labsChooseReno(fd uintptr) {
	const tcp, congestion, name = 6, 13, "reno"
	if labsSocketAt(fd).kind == _SOCK_STREAM {
		labsSyscall6(_SYS_SETSOCKOPT, fd, tcp, congestion, uintptr(unsafe.Pointer(unsafe.StringData(name))), uintptr(len(name)), 0)
	}
}

// requireDelivered follows a write, and leaves the simulation if TCP does not deliver its data.
func (c *labsSystemCall) requireDelivered(fd uintptr) {
	if labsSocketAt(fd).kind != _SOCK_STREAM || labsQueuedBytes(fd, _SIOCOUTQNSD) == 0 {
		return
	}
	const full = "a TCP connection whose window was full"
	if !c.hasWrittenAll() {
		LabsLeave(full)
	}
	// Only the acknowledgement proves the arrival, because another core may be sending the data.
	for waitedMs := 0; labsQueuedBytes(fd, _SIOCOUTQ) > 0; waitedMs++ {
		if waitedMs == labsDeliveryMsMax {
			LabsLeave(full)
		}
		if labsAllDeliveriesMs++; labsAllDeliveriesMs > labsAllDeliveriesMsMax {
			LabsLeave("many TCP writes that Linux delayed")
		}
		usleep(1000)
	}
}

// hasWrittenAll is false if the size of Linux's buffers may have decided the result.
func (c *labsSystemCall) hasWrittenAll() bool {
	if c.number != _SYS_WRITEV {
		return c.number == _SYS_WRITE && c.result == int(c.args[2])
	}
	length := 0
	// An iovec has the layout of a string.
	for _, part := range unsafe.Slice((*string)(unsafe.Pointer(c.args[1])), c.args[2]) {
		length += len(part)
	}
	return c.result == length
}

func labsQueuedBytes(fd, request uintptr) (bytes int32) {
	labsCall(_SYS_IOCTL, fd, request, uintptr(unsafe.Pointer(&bytes)), 0)
	return bytes
}
