package runtime

// labsEnd is a reason for which the simulation ends a run.
type labsEnd uint8

const (
	labsRunning labsEnd = iota
	labsTimeout
	labsAsleep
	labsOverdue
	labsAbandoned
)

var labsEndNames = [...]string{labsTimeout: "timeout", labsAsleep: "asleep", labsOverdue: "overdue", labsAbandoned: "abandoned"}

const (
	// A test that can only fail gets so long to end by itself.
	labsGraceNs     = 10e9
	labsLookEveryNs = 1e9
)

var (
	// LabsExamine tells labs where a process stands at its end (src/languages/go/guest/native/node). It must not block.
	LabsExamine func()
	// From now on the clock and the trace stand still.
	labsIsEnding    bool
	labsRaceContext uintptr
	labsNextLook    int64
)

// LabsEndSoon is called when the test has failed. MIT's tester may then wait for a goroutine that Fatalf has ended.
func LabsEndSoon() {
	if faketime == 0 {
		return
	}
	if w := labsWorld(); faketime+labsGraceNs < w.limit {
		w.limit = faketime + labsGraceNs
		w.limitKind = labsAbandoned
	}
}

// LabsLimitTime says that the tester fails the test if it takes so many more seconds. 0: it no longer does.
func LabsLimitTime(seconds int) {
	if faketime == 0 {
		return
	}
	labsWorld().testerLimit = 0
	if seconds != 0 {
		labsWorld().testerLimit = faketime + int64(seconds)*1e9
	}
}

// labsLookForStuck ends a run that is past the tester's limit, if a goroutine waits for a lock. A run with holds
// gives no verdict of the course, so it ends there in any case.
func labsLookForStuck() {
	w := labsWorld()
	if w.testerLimit == 0 || faketime < max(w.testerLimit, labsNextLook) {
		return
	}
	if labsRun.holds.Kind != 0 {
		w.end = labsOverdue
	}
	labsNextLook = faketime + labsLookEveryNs
	for _, gp := range allgs {
		if readgstatus(gp) == _Gwaiting && gp.waitreason.isMutexWait() {
			w.end = labsOverdue
		}
	}
}

// labsBeginEnd is called in the scheduler, and does not return. It starts the last goroutine of a process, which is the only one to run.
func labsBeginEnd() {
	labsIsEnding = true
	labsIsAside++
	getg().racectx = labsRaceContext
	go labsLastGoroutine()
	getg().racectx = 0
	pp := getg().m.p.ptr()
	last := pp.runnext.ptr()
	pp.runnext = 0
	execute(last, false)
}

func labsLastGoroutine() {
	if labsIsFirst {
		LabsReport("end", labsEndNames[labsWorld().end])
	}
	labsFinish()
	labsDie()
}

// labsFinish is called at the end of a process. The first one ends all others.
func labsFinish() {
	w := labsWorld()
	w.now = faketime
	labsIsEnding = true
	labsIsAside++
	labsObserve("gone")
	if LabsExamine != nil {
		LabsExamine()
	}
	for slot := uint32(1); labsIsFirst && slot < w.used; slot++ {
		if p := &w.processes[slot]; p.state == labsAlive {
			p.kill()
		}
	}
}

func labsDie() { labsCall(_SYS_KILL, uintptr(getpid()), _SIGKILL, 0, 0) }
