package runtime

import (
	"internal/runtime/atomic"
	"unsafe"
)

// The processes of a run share one clock, and only the one with the baton runs. At the end of its turn it says when it next
// wants to run, asks Linux who has input, and hands the baton to the process that is due first.

const (
	labsNever        = 1<<63 - 1
	labsProcessesMax = 512
	labsInputsMax    = 1024
	// Input takes time, or a client that never pauses would stop the clock.
	labsMeanHopNs = 200e3
	// 1 January 2026.
	labsEpochNs = 1767225600e9
)

// labsSharedState is in the memory that all processes share.
type labsSharedState struct {
	labsHeader
	now, limit, restedNs int64
	// The time after which the course's tester would fail the test; 0: there is none.
	testerLimit           int64
	random, trace, events uint64
	// Slots: of the baton's holder, of a child that is starting, and the first that was never used.
	holder, starting, used uint32
	lastPid                int32
	// Why the run ends at its limit.
	limitKind labsEnd
	// Why it ends now.
	end        labsEnd
	hasInputs  bool
	holdCounts LabsHoldCounts
	ports      labsPorts
	processes  [labsProcessesMax]labsProcess
	inputs     [labsProcessesMax][labsInputsMax]labsInput
}

type labsInput struct{ fd, events uint32 }

var (
	labsSlot uint32
	// By descriptor. The collector knows nothing of a pollDesc.
	labsPolled [1 << 16]uintptr
)

func labsWorld() *labsSharedState { return (*labsSharedState)(unsafe.Pointer(labsShared)) }
func labsSelf() *labsProcess      { return &labsWorld().processes[labsSlot] }

// labsAbout draws a duration between half and one and a half of the mean.
func labsAbout(meanNs int64) int64 {
	return meanNs/2 + int64(labsDraw(&labsWorld().random)%uint64(meanNs))
}

func labsJoin() {
	w := labsWorld()
	if labsIsFirst {
		labsCreateWorld()
	} else {
		labsSlot = w.starting
		labsPost(&labsSelf().hasJoined)
		labsAwaitBaton()
		if labsSelf().isKilled {
			labsDie()
		}
	}
	faketime = w.now
	labsRun.startNs = w.startNs
	labsReporter = uint32(labsSelf().pid)
	labsSeed(labsDraw(&w.random))
}

func labsCreateWorld() {
	// Above every real process id.
	const firstPid = 5e6
	w := labsWorld()
	labsMove(labsCall(_SYS_EPOLL_CREATE1, 0, 0, 0, 0), labsInputFD)
	labsMove(labsCall(_SYS_EPOLL_CREATE1, 0, 0, 0, 0), labsDeathsFD)
	w.random = w.seed
	// Programs take seeds from the clock. With whole hours, the minutes of a log still count from the test's start.
	w.startNs = labsEpochNs + int64(labsDraw(&w.random)%1000)*3600e9 + int64(labsDraw(&w.random)%1e6)
	w.now = w.startNs
	w.limit = labsNever
	if w.limitNs != 0 {
		w.limit = w.now + w.limitNs
	}
	w.limitKind = labsTimeout
	w.used = 1
	w.lastPid = firstPid + int32(labsDraw(&w.random)%1e6)
	w.processes[0] = labsProcess{state: labsAlive, pid: w.lastPid, realPid: int32(getpid())}
}

func labsPost(word *uint32) {
	const wake = 1
	atomic.Store(word, 1)
	labsCall(_SYS_FUTEX, uintptr(unsafe.Pointer(word)), wake, 1, 0)
}

func labsAwaitBaton() {
	for word := &labsSelf().baton; atomic.Xchg(word, 0) == 0; {
		labsCall(_SYS_FUTEX, uintptr(unsafe.Pointer(word)), 0, 0, 0)
	}
}

// labsEndTurn returns when the process has the baton again: at the given time, or earlier with input.
//
//go:yeswritebarrierrec
func labsEndTurn(when int64) {
	w, self := labsWorld(), labsSelf()
	labsSwitchesInTurn = 0
	w.now = faketime
	self.when = when
	if self.hasDeadChild {
		self.wake()
	}
	labsLookForStuck()
	if next := labsNext(); next != labsSlot {
		labsHandOver(next)
		labsAwaitBaton()
	}
	faketime = w.now
	if self.isKilled || w.end != labsRunning {
		labsBeginEnd()
	}
	var woken gList
	labsTakeInputs(&woken)
	labsTakeDeaths(&woken)
	for !woken.empty() {
		gp := woken.pop()
		casgstatus(gp, _Gwaiting, _Grunnable)
		runqput(getg().m.p.ptr(), gp, false)
	}
}

// labsNext advances the clock to the process that is due first, and returns its slot. The first process ends the run.
func labsNext() (next uint32) {
	w := labsWorld()
	labsSortInputs()
	when := int64(labsNever)
	for slot := range w.processes[:w.used] {
		if p := &w.processes[slot]; p.state == labsAlive && p.when < when {
			next, when = uint32(slot), p.when
		}
	}
	switch {
	case w.end != labsRunning:
	case when == labsNever:
		w.end = labsAsleep
	case when > w.limit:
		w.end = w.limitKind
		w.now = max(w.now, w.limit)
	default:
		w.now = max(w.now, when)
		return next
	}
	return 0
}

func labsHandOver(slot uint32) {
	w := labsWorld()
	atomic.Store(&w.holder, slot)
	labsPost(&w.processes[slot].baton)
}

func (p *labsProcess) wake() {
	if now := labsWorld().now; p.when > now {
		p.when = min(p.when, now+labsAbout(labsMeanHopNs))
	}
}

// labsDataOf views the data of an event as a slot and a number.
func labsDataOf(event *labsEvent) *[2]uint32 { return (*[2]uint32)(unsafe.Pointer(&event.Data)) }

func labsWatch(set, operation, fd uintptr, events uint32, data [2]uint32) (errno uintptr) {
	event := labsEvent{Events: events}
	*labsDataOf(&event) = data
	return uintptr(-labsCall(_SYS_EPOLL_CTL, set, operation, fd, uintptr(unsafe.Pointer(&event))))
}

// labsSortInputs learns with one system call which processes have input.
func labsSortInputs() {
	w := labsWorld()
	var events [64]labsEvent
	for count := len(events); w.hasInputs && count == len(events); {
		count = labsCall(_SYS_EPOLL_PWAIT, labsInputFD, uintptr(unsafe.Pointer(&events)), uintptr(len(events)), 0)
		for i := 0; i < count; i++ {
			data := labsDataOf(&events[i])
			p := &w.processes[data[0]]
			if p.state != labsAlive {
				continue
			}
			if p.inputs == labsInputsMax {
				LabsLeave("more than a thousand sockets at once")
			}
			w.inputs[data[0]][p.inputs] = labsInput{data[1], events[i].Events}
			p.inputs++
			p.wake()
		}
	}
}

func labsTakeInputs(woken *gList) {
	self := labsSelf()
	for _, input := range labsWorld().inputs[labsSlot][:self.inputs] {
		pd := (*pollDesc)(unsafe.Pointer(labsPolled[input.fd]))
		if pd == nil {
			continue
		}
		mode := int32(0)
		if input.events&^_EPOLLOUT != 0 {
			mode += 'r'
		}
		if input.events&(_EPOLLOUT|_EPOLLHUP|_EPOLLERR) != 0 {
			mode += 'w'
		}
		if input.events&_EPOLLOUT != 0 {
			labsWatchInput(_EPOLL_CTL_MOD, pd.fd, 0)
		}
		netpollAdjustWaiters(netpollready(woken, pd, mode))
	}
	self.inputs = 0
}

// labsWatchInput is asked for EPOLLOUT only while a writer waits. Otherwise each read would wake the writer's process.
func labsWatchInput(operation, fd uintptr, more uint32) (errno uintptr) {
	return labsWatch(labsInputFD, operation, fd, _EPOLLIN|_EPOLLRDHUP|_EPOLLET|more, [2]uint32{labsSlot, uint32(fd)})
}

func labsOpenPolled(fd uintptr, pd *pollDesc) (errno uintptr) {
	if fd >= uintptr(len(labsPolled)) {
		LabsLeave("more than 65,000 open files")
	}
	if errno = labsWatchInput(_EPOLL_CTL_ADD, fd, 0); errno == 0 {
		labsPolled[fd] = uintptr(unsafe.Pointer(pd))
		labsWorld().hasInputs = true
	}
	return errno
}

func labsClosePolled(fd uintptr) (errno uintptr) {
	labsPolled[fd] = 0
	return labsWatchInput(_EPOLL_CTL_DEL, fd, 0)
}
