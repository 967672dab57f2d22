package runtime

// Work takes virtual time, or a loop that polls would stop the clock. A goroutine rests when the costs since it woke up
// have added up to about a millisecond. Shorter work is free.

// The costs, in nanoseconds.
const (
	// A turn of a loop that works towards its own end, and of any other loop (src/languages/go/guest/prepare/ticks.go).
	labsTurnNs = 1
	labsTickNs = 8
	// A lock, a channel, a select or the clock.
	labsPollNs = 400
	// A function that another module calls back, and a system call.
	labsCallbackNs = 1000
	labsCallNs     = 2000
	// Each reading of the clock is later than the last.
	labsReadingNs = 40
	// An encoder and a decoder of gob. The course's network makes two for an RPC.
	labsMessageNs = 20e3
	// A Gosched in a process that has not paused for long.
	labsBusyYieldNs = 50e3
)

const (
	// A loop rests before a Lock if it can, because it would keep the lock from the others anywhere else.
	labsRestAtLockNs = 1e6
	labsRestNs       = 2e6
	// Up to so much rest in a run, every loop pays about its true cost.
	labsTrueCostsNs = 2e9
	// From then on, a loop is taken to wait after so many rests in a row. More turns would only cost CPU time.
	labsWaitingRests = 16
	labsWaitingNs    = 2000
	// A loop that only counts is taken to be endless after so many.
	labsEndlessRests  = 1000
	labsEndlessFactor = 200
)

// labsGoroutineState is a field of every goroutine.
type labsGoroutineState struct {
	event uint64
	// Since it last waited of its own accord.
	rests         int32
	isInterrupted bool
	// Since its last rest, it has done something else than count.
	hasPolled bool
	walker    LabsWalker
	// The bytes whose encoding has taken time since its last save.
	paidBytes int
}

var (
	labsSpentNs int64
	// The number of goroutines that rest, and the last of them.
	labsResting     int64
	labsLastResting guintptr
)

func labsMayInterrupt(gp *g) bool { return labsMaySwitch(gp) && !labsIsInBubble(gp) }

func labsMaySwitch(gp *g) bool {
	mp := gp.m
	return labsIsAside == 0 && gp == mp.curg && mp.locks == 0 && mp.preemptoff == ""
}

// LabsTurn is inlined.
func LabsTurn() {
	if faketime != 0 {
		if labsSpentNs += labsTurnNs; labsSpentNs > labsRestNs {
			labsRestFromCounting()
		}
	}
}

//go:noinline
func labsRestFromCounting() {
	if gp := getg(); gp.labs.rests > labsEndlessRests && !gp.labs.hasPolled && labsMayInterrupt(gp) {
		labsSpentNs *= labsEndlessFactor
	}
	labsRest()
}

func LabsTick()       { labsSpend(labsTickNs, labsRestNs) }
func LabsLocking()    { labsSpend(labsPollNs, labsRestAtLockNs) }
func LabsCalledBack() { labsSpend(labsCallbackNs, labsRestNs) }
func LabsPoll()       { labsSpend(labsPollNs, labsRestNs) }

func labsSpend(ns, restAtNs int64) {
	if faketime == 0 || labsIsAside != 0 {
		return
	}
	state := &getg().labs
	state.hasPolled = true
	if state.rests > labsWaitingRests && labsWorld().restedNs > labsTrueCostsNs {
		ns = labsWaitingNs
	}
	if labsSpentNs += ns; labsSpentNs > restAtNs {
		labsRest()
	}
}

// labsChargeCall runs on the system stack, where no goroutine can rest.
func labsChargeCall() { labsSpentNs += labsCallNs }

// labsChargeRefusal lets goroutines that redial without a pause share one processor.
func labsChargeRefusal() {
	const workNs, eachNs, mostNs = 100e3, 250e3, 20e6
	labsWork(workNs)
	labsSpentNs += min(eachNs*(labsResting+1), mostNs)
}

func labsRest() {
	gp := getg()
	if labsIsInBubble(gp) && labsIsAside == 0 && gp.m.locks == 0 {
		// The clock of testing/synctest stands still while a goroutine works.
		goyield()
	}
	if !labsMayInterrupt(gp) {
		return
	}
	gp.labs.rests++
	gp.labs.hasPolled = false
	labsLastResting.set(gp)
	gp.labs.isInterrupted = true
	labsWorld().restedNs += labsSpentNs
	labsResting++
	timeSleep(labsSpentNs)
	labsResting--
	gp.labs.isInterrupted = false
}

// labsWork advances the clock without a switch.
func labsWork(ns int64) {
	if faketime != 0 && labsIsAside == 0 {
		faketime += ns
	}
}

func labsYield() {
	if labsSwitchesSinceIdle > labsBusySwitches {
		labsWork(labsBusyYieldNs)
	}
}

// A client that never pauses makes as many RPCs in a second as the machine can. To save CPU time, a network with heavy
// traffic gets slower, by a few milliseconds at most.
const (
	labsPeriodNs      = 100e6
	labsQuietMessages = 100
	// For each further message of the period.
	labsDelayPerMessageNs = 15e3
	// For each goroutine that is delayed already. A test may ask one client alone for 200,000 calls in two minutes.
	labsDelayPerOtherNs = 1e6
	labsDelayMaxNs      = 3e6
)

var labsTraffic struct{ period, messages, delayed int64 }

// LabsBeginMessage is called for each encoder of gob.
func LabsBeginMessage() {
	if faketime == 0 || labsIsAside != 0 {
		return
	}
	labsWork(labsMessageNs)
	if period := faketime / labsPeriodNs; period != labsTraffic.period {
		labsTraffic.period = period
		labsTraffic.messages = 0
	}
	labsTraffic.messages++
}

// LabsBegin is called at the beginning of a goroutine, where it holds no lock. A network in Go starts one for each message.
// It returns true if time has passed.
func LabsBegin() bool {
	traffic := &labsTraffic
	if faketime/labsPeriodNs != traffic.period || traffic.messages <= labsQuietMessages || !labsMayInterrupt(getg()) {
		return false
	}
	ns := min((traffic.messages-labsQuietMessages)*labsDelayPerMessageNs, traffic.delayed*labsDelayPerOtherNs, labsDelayMaxNs)
	traffic.delayed++
	timeSleep(labsMessageNs + ns)
	traffic.delayed--
	return true
}

// LabsEncoded lets long messages take time. A server that saves its whole log at each entry gets slower, while the other
// servers go on. The copied bytes are those of strings and byte slices, such as a snapshot.
func LabsEncoded(bytes, copied int) {
	const byteNs, copiedNs, leastNs, mostNs = 40, 4, 100e3, 20e6
	ns := int64(bytes-copied)*byteNs + int64(copied)*copiedNs
	if faketime != 0 && ns >= leastNs && labsMayInterrupt(getg()) {
		getg().labs.paidBytes += bytes
		timeSleep(min(ns, mostNs))
	}
}

// LabsSaving lets a long log take as much time as if gob had encoded it in one piece. Otherwise a Raft that encodes only
// its new entries would copy megabytes for free, and its clients would never slow down.
func LabsSaving(bytes int) {
	const freeBytes = 16 << 10
	state := &getg().labs
	LabsEncoded(bytes-state.paidBytes-freeBytes, 0)
	state.paidBytes = 0
}

// LabsNow replaces a reading of the real clock.
func LabsNow(sec int64, nsec int32, mono int64) (int64, int32, int64) {
	if faketime == 0 || labsIsInBubble(getg()) {
		return sec, nsec, mono
	}
	LabsPoll()
	labsWork(labsReadingNs)
	return faketime / 1e9, int32(faketime % 1e9), faketime
}

// LabsElapsedMs reads the clock without a cost.
func LabsElapsedMs() int64 { return (nanotime() - labsRun.startNs) / 1e6 }

// LabsBusyLoop returns the goroutine that has rested again and again, up to now, and how often.
func LabsBusyLoop() (goroutine uint64, rests int) {
	if gp := labsLastResting.ptr(); gp != nil && gp.labs.isInterrupted {
		return gp.goid, int(gp.labs.rests)
	}
	return 0, 0
}
