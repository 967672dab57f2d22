package runtime

import "unsafe"

// simulate makes a system call without a path. Only the calls that are named here are known to depend on nothing but the
// run. If one of them blocks, labs sees that all processes are asleep, and turns to the real clock.
func (c *labsSystemCall) simulate() {
	labsChargeCall()
	switch c.number {
	case _SYS_READ, _SYS_PREAD64, _SYS_PWRITE64, _SYS_LSEEK, _SYS_FSTAT, _SYS_FSTATFS, _SYS_FCNTL, _SYS_FLOCK, _SYS_FTRUNCATE,
		_SYS_FALLOCATE, _SYS_FCHMOD, _SYS_FCHOWN, _SYS_FCHDIR, _SYS_GETDENTS64, _SYS_COPY_FILE_RANGE, _SYS_IOCTL, _SYS_DUP,
		_SYS_DUP2, _SYS_DUP3, _SYS_PIPE2, _SYS_MMAP, _SYS_MUNMAP, _SYS_MADVISE, _SYS_MSYNC, _SYS_UNAME, _SYS_GETRLIMIT,
		_SYS_SETRLIMIT, _SYS_LISTEN, _SYS_SHUTDOWN, _SYS_GETSOCKOPT, _SYS_SETSOCKOPT:
		c.make()
	case _SYS_FSYNC, _SYS_FDATASYNC:
		// No file outlives the run, so only the descriptor is checked.
		c.answer(min(0, labsCall(_SYS_FCNTL, c.args[0], _F_GETFD, 0, 0)))
	case _SYS_WRITE, _SYS_WRITEV, _SYS_SENDFILE:
		c.make()
		c.requireDelivered(c.args[0])
	case _SYS_SPLICE:
		c.make()
		c.requireDelivered(c.args[2])
	case _SYS_CLOSE:
		*labsSocketAt(c.args[0]) = labsSocket{}
		c.make()
	case _SYS_SOCKET:
		c.openSocket()
	case _SYS_BIND, _SYS_CONNECT:
		c.passAddress(1)
	case _SYS_SENDTO:
		c.passAddress(4)
	case _SYS_GETSOCKNAME, _SYS_GETPEERNAME, _SYS_ACCEPT4:
		c.receiveAddress(1)
	case _SYS_RECVFROM:
		c.receiveAddress(4)
	case _SYS_KILL:
		c.signal()
	case _SYS_WAIT4:
		c.wait(0)
	case _SYS_WAITID:
		c.wait(1)
	case _SYS_GETCWD:
		if c.make(); c.result > 0 {
			buffer := unsafe.Slice((*byte)(unsafe.Pointer(c.args[0])), c.result)
			c.answer(copy(buffer, LabsWithinRun(unsafe.String(&buffer[0], len(buffer)))))
		}
	default:
		var digits [20]byte
		number := itoa(digits[:], uint64(c.number))
		LabsStop("unknown call", unsafe.String(&number[0], len(number)))
	}
}
