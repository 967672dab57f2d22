package runtime

import "unsafe"

// labsSystemCall is a call of package syscall. The runtime's own calls do not come here.
type labsSystemCall struct {
	number uintptr
	args   [6]uintptr
	// Or a negative error number.
	result int
	isDone bool
}

func (c *labsSystemCall) answer(result int) {
	c.result = result
	c.isDone = true
}

func (c *labsSystemCall) make() {
	result, errno := labsSyscall6(c.number, c.args[0], c.args[1], c.args[2], c.args[3], c.args[4], c.args[5])
	if errno != 0 {
		result = -errno
	}
	c.answer(int(result))
}

func (c *labsSystemCall) text(arg int) string {
	return gostringnocopy((*byte)(unsafe.Pointer(c.args[arg])))
}

// LabsSyscall may make a system call in place of package syscall. The arguments may be addresses on the goroutine's stack,
// which therefore must not move.
//
//go:nosplit
func LabsSyscall(number, a1, a2, a3, a4, a5, a6 uintptr) (result, errno uintptr, isDone bool) {
	if !labsIsOn || getg().stackguard0 == stackFork {
		return 0, 0, false
	}
	c := labsSystemCall{number: number, args: [6]uintptr{a1, a2, a3, a4, a5, a6}}
	systemstack(func() { c.handle() })
	if c.result < 0 {
		return ^uintptr(0), uintptr(-c.result), true
	}
	return uintptr(c.result), 0, c.isDone
}

func (c *labsSystemCall) handle() {
	switch {
	case c.usesOurDescriptor():
		c.answer(-_EBADF)
	case c.number == _SYS_WRITE && labsIsConsole(c.args[0]):
		labsReport("print", unsafe.String((*byte)(unsafe.Pointer(c.args[1])), c.args[2]))
		c.answer(int(c.args[2]))
	case labsPathsOf(c.number) != 0:
		c.handlePaths()
	case faketime != 0:
		c.simulate()
	case c.number == _SYS_KILL && c.args[1] != 0 && (int32(c.args[0]) <= 0 || int(c.args[0]) == getpid()):
		labsReport("ends itself", "")
	}
}

func (c *labsSystemCall) usesOurDescriptor() bool {
	switch c.number {
	case _SYS_KILL, _SYS_WAIT4, _SYS_PIDFD_OPEN, _SYS_GETPGID, _SYS_SETPGID:
		return false
	case _SYS_MMAP:
		return LabsOwns(c.args[4])
	case _SYS_DUP2, _SYS_DUP3:
		return LabsOwns(c.args[0]) || LabsOwns(c.args[1])
	case _SYS_SPLICE, _SYS_COPY_FILE_RANGE:
		return LabsOwns(c.args[0]) || LabsOwns(c.args[2])
	}
	return LabsOwns(c.args[0])
}

// LabsOwns tells whether a descriptor is one of ours. Linux looks only at its lower half.
func LabsOwns(fd uintptr) bool { return uint32(fd) >= labsSharedFD && uint32(fd) <= labsDeathsFD }

type labsFileID struct{ device, inode uint64 }

func labsFileAt(fd uintptr) labsFileID {
	var stat [20]uint64
	labsCall(_SYS_FSTAT, fd, uintptr(unsafe.Pointer(&stat)), 0, 0)
	return labsFileID{stat[0], stat[1]}
}

// The descriptors below 64 with which /dev/stdout and its like have been opened, and 1 and 2.
var labsMayBeConsole uint64 = 1<<1 | 1<<2

// labsIsConsole tells whether a descriptor leads to labs. Such output is sent as a report, which has its time and process.
func labsIsConsole(fd uintptr) bool {
	if labsMayBeConsole>>fd&1 == 0 {
		return false
	}
	file := labsFileAt(fd)
	return file == labsRun.consoles[0] || file == labsRun.consoles[1]
}
