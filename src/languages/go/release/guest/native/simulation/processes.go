package runtime

import (
	"internal/runtime/atomic"
	"unsafe"
)

// The states of a slot. A dead process keeps its slot until its parent has waited for it.
const (
	labsFree = iota
	labsAlive
	labsDead
)

const labsMeanStartNs = 4e6

type labsProcess struct {
	// When it next wants the baton.
	when int64
	// Futexes.
	baton, hasJoined uint32
	state, inputs    uint32
	// The program sees only ids that the seed decides. The pidfd is the parent's.
	pid, parent, realPid, pidfd int32
	isKilled, hasDeadChild      bool
}

var (
	// By slot: the goroutine that waits for a child.
	labsWaiters [labsProcessesMax]guintptr
	// Only for the warden. By slot: the id of the last process that Linux has reported as gone.
	labsGone       [labsProcessesMax]int32
	labsSeenEvents uint64
)

func LabsPid() int       { return int(labsSelf().pid) }
func LabsParentPid() int { return max(1, int(labsSelf().parent)) }

func labsFind(pid int32) (slot int, p *labsProcess) {
	w := labsWorld()
	for slot := range w.processes[:w.used] {
		if p := &w.processes[slot]; p.state != labsFree && p.pid == pid {
			return slot, p
		}
	}
	return -1, nil
}

// LabsStartChild wraps fork and exec, and returns the child's id, or 0. A program of ours waits for the baton by then, and
// has closed its copies of our sockets. Any other program has run to its end, while the clock stood still.
func LabsStartChild(isOurs bool, start func() int) int {
	if faketime == 0 {
		return start()
	}
	w := labsWorld()
	slot := uint32(1)
	for ; w.processes[slot].state != labsFree; slot++ {
		if slot == labsProcessesMax-1 {
			LabsLeave("more than 500 processes")
		}
	}
	w.used = max(w.used, slot+1)
	w.starting = slot
	w.lastPid++
	p := &w.processes[slot]
	*p = labsProcess{pid: w.lastPid, parent: labsSelf().pid, when: faketime + labsAbout(labsMeanStartNs)}
	labsLetInherit(isOurs)
	labsIsAside++
	p.realPid = int32(start())
	labsIsAside--
	if p.realPid == 0 {
		return 0
	}
	p.pidfd = p.open()
	if !isOurs {
		labsHasEnded(p.pidfd, nil)
		faketime = p.when
		p.state = labsDead
		return int(p.pid)
	}
	p.state = labsAlive
	labsWatch(labsDeathsFD, _EPOLL_CTL_ADD, uintptr(p.pidfd), _EPOLLIN|_EPOLLONESHOT, [2]uint32{slot, uint32(p.pid)})
	for atomic.Load(&p.hasJoined) == 0 {
		if labsHasEnded(p.pidfd, &timespec{}) {
			LabsLeave("a program that did not start")
		}
		patience := timespec{tv_nsec: 100e6}
		labsCall(_SYS_FUTEX, uintptr(unsafe.Pointer(&p.hasJoined)), 0, 0, uintptr(unsafe.Pointer(&patience)))
	}
	return int(p.pid)
}

// labsLetInherit decides whether the next child gets our descriptors, with which it could set the clock.
func labsLetInherit(inherits bool) {
	closesOnExec := uintptr(1)
	if inherits {
		closesOnExec = 0
	}
	for fd := uintptr(labsSharedFD); fd <= labsDeathsFD; fd++ {
		labsCall(_SYS_FCNTL, fd, _F_SETFD, closesOnExec, 0)
	}
}

func (p *labsProcess) open() (pidfd int32) {
	if pidfd = int32(labsCall(_SYS_PIDFD_OPEN, uintptr(p.realPid), 0, 0, 0)); pidfd < 0 {
		LabsLeave("several processes, on a Linux without pidfd_open")
	}
	return pidfd
}

// labsHasEnded is true once Linux has closed all descriptors of a process. Without a patience it waits for that.
func labsHasEnded(pidfd int32, patience *timespec) bool {
	request := labsPollRequest{fd: pidfd, wanted: _POLLIN}
	return labsCall(_SYS_PPOLL, uintptr(unsafe.Pointer(&request)), 1, uintptr(unsafe.Pointer(patience)), 0) > 0
}

// kill lets the victim end itself, after it has told labs where it stands.
func (p *labsProcess) kill() {
	pidfd := p.open()
	labsWorld().now = faketime
	p.isKilled = true
	labsPost(&p.baton)
	labsHasEnded(pidfd, nil)
	closefd(pidfd)
	p.bury()
}

func (p *labsProcess) bury() {
	p.state = labsDead
	if _, parent := labsFind(p.parent); parent != nil {
		parent.hasDeadChild = true
		parent.wake()
	}
}

// labsWatchBaton takes the baton from a process that has ended with it, in whatever way. It also tells labs that the
// run goes on.
func labsWatchBaton() {
	w := labsWorld()
	var event labsEvent
	if labsCall(_SYS_EPOLL_PWAIT, labsDeathsFD, uintptr(unsafe.Pointer(&event)), 1, 0) > 0 {
		labsGone[labsDataOf(&event)[0]] = int32(labsDataOf(&event)[1])
	}
	if events := atomic.Load64(&w.events); events != labsSeenEvents {
		labsSeenEvents = events
		labsReport("progress", "")
	}
	holder := atomic.Load(&w.holder)
	if p := &w.processes[holder]; labsGone[holder] == p.pid && p.state == labsAlive && atomic.Load(&w.holder) == holder {
		p.bury()
		labsHandOver(labsNext())
	}
}

// LabsAwait parks the goroutine until a child is dead, so that the real wait returns at once.
func LabsAwait(pid int) {
	if faketime == 0 {
		return
	}
	if slot, p := labsFind(int32(pid)); p != nil && p.state == labsAlive && labsWaiters[slot] == 0 {
		labsWaiters[slot].set(getg())
		gopark(nil, nil, waitReasonIOWait, traceBlockNet, 1)
	}
}

func labsTakeDeaths(woken *gList) {
	w, self := labsWorld(), labsSelf()
	if !self.hasDeadChild {
		return
	}
	self.hasDeadChild = false
	for slot, waiter := range labsWaiters[:w.used] {
		if waiter != 0 && w.processes[slot].state != labsAlive {
			woken.push(waiter.ptr())
			labsWaiters[slot] = 0
		}
	}
}

func (c *labsSystemCall) signal() {
	pid, signal := int32(c.args[0]), c.args[1]
	slot, p := labsFind(pid)
	w := labsWorld()
	switch {
	case pid < w.processes[0].pid:
		LabsLeave("a signal")
	case p == nil:
		c.answer(-_ESRCH)
	case signal == 0 || p.state == labsDead:
		c.answer(0)
	case signal != _SIGKILL || slot == 0:
		LabsLeave("a signal")
	case p == labsSelf():
		labsObserve("gone")
		labsDie()
	default:
		p.kill()
		c.answer(0)
	}
}

// wait handles wait4 and waitid, which have the child's id in different arguments.
func (c *labsSystemCall) wait(arg int) {
	_, p := labsFind(int32(c.args[arg]))
	if p == nil || p.state == labsAlive && c.args[arg+2]&_WNOHANG == 0 {
		LabsLeave("a system call that blocks")
	}
	c.args[arg] = uintptr(p.realPid)
	if c.make(); c.result > 0 {
		closefd(p.pidfd)
		p.state = labsFree
		c.answer(int(p.pid))
	}
}
