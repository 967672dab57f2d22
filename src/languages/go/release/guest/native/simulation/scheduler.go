// The files of this folder join the package runtime, and give it a virtual clock (src/languages/go/build/native). The simulation
// is on if faketime is not zero. Then one thread runs all goroutines, and nothing preempts them.
package runtime

import "unsafe"

// Streams of random numbers: for the program and its maps, the next goroutine, select, and writes to maps.
var labsRandom struct{ program, order, choice, writes uint64 }

const (
	labsSwitchNs = 1000
	// After so many switches without a pause, a process is busy.
	labsBusySwitches = 1000
	// After so many, its goroutines are taken to poll each other.
	labsPollingSwitches = 4e6
	labsPollingSwitchNs = 20000
	// A process lets the others run after so many switches.
	labsTurnSwitches = 64
	// One in so many writes to a map lets another goroutine run in its middle.
	labsMeanMapWrites = 1024
	// Endless recursion would otherwise take seconds, and a gigabyte.
	labsStackBytes = 1 << 28
)

var (
	labsSwitchesSinceIdle, labsSwitchesInTurn int
	// The switches that the shared patches read (src/languages/go/release/patches/native/shared-patches.ts).
	labsGarbage, labsIsAside, labsRemembersGob uint32
	// What NumCPU and GOMAXPROCS answer, on every machine.
	labsCores, labsMaxProcs = 4, 4
)

func LabsIsAsideAt() unsafe.Pointer      { return unsafe.Pointer(&labsIsAside) }
func LabsRemembersGobAt() unsafe.Pointer { return unsafe.Pointer(&labsRemembersGob) }

func labsSeed(seed uint64) {
	labsRandom.program = labsDraw(&seed)
	labsRandom.order = labsDraw(&seed)
	labsRandom.choice = labsDraw(&seed)
	labsRandom.writes = labsDraw(&seed)
	// A test may have seventy other processes.
	if labsGarbage = 4 << 20; labsIsFirst {
		labsGarbage = 16 << 20
	}
	labsRemembersGob = 1
	MemProfileRate = 0
}

// labsMain runs on the main goroutine, before any package is initialized.
func labsMain() {
	maxstacksize = labsStackBytes
	// Testers start several goroutines for each RPC. To use gob, a stack of 2 KiB would be copied twice.
	startingStackSize = 8 << 10
	debug.adaptivestackstart = 0
	debug.gcshrinkstackoff = 1
	labsInterruptMaps()
	if raceenabled {
		labsRaceContext = racegostart(0)
	}
}

// labsDraw is SplitMix64.
//
//go:nosplit
func labsDraw(state *uint64) uint64 {
	*state += 0x9e3779b97f4a7c15
	z := *state
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

func labsChoose(n uint32) uint32 {
	if faketime == 0 {
		return cheaprandn(n)
	}
	return uint32(labsDraw(&labsRandom.choice) % uint64(n))
}

// LabsRead stands in for getrandom(2).
func LabsRead(bytes []byte) {
	for i := range bytes {
		bytes[i] = byte(rand())
	}
}

// labsShuffle lets the seed choose the next goroutine.
func labsShuffle(pp *p) {
	if count := pp.runqtail - pp.runqhead; count > 1 {
		size, chosen := uint32(len(pp.runq)), uint32(labsDraw(&labsRandom.order)%uint64(count))
		a, b := &pp.runq[pp.runqhead%size], &pp.runq[(pp.runqhead+chosen)%size]
		*a, *b = *b, *a
	}
}

// labsSchedule is called before the scheduler looks for a goroutine.
func labsSchedule() {
	if labsIsEnding {
		labsDie()
	}
	if labsSwitchesInTurn >= labsTurnSwitches {
		labsEndTurn(faketime)
	}
}

// labsIdle is called when no goroutine can run. timer is the earliest one, or 0.
func labsIdle(timer int64) {
	const meanLateNs = 100e3
	labsObserve("pause")
	labsSwitchesSinceIdle = 0
	labsBeginSlice(labsFullSliceNs)
	if timer == 0 || timer > labsNever/2 {
		labsEndTurn(labsNever)
	} else {
		labsEndTurn(timer + labsAbout(meanLateNs))
	}
}

// labsSwitch is called before a goroutine runs.
func labsSwitch(gp *g) {
	if labsIsEnding {
		return
	}
	labsSwitchesInTurn++
	if labsSwitchesSinceIdle++; labsSwitchesSinceIdle > labsPollingSwitches {
		faketime += labsPollingSwitchNs
	}
	faketime += labsSwitchNs
	w := labsWorld()
	w.now = faketime
	w.events++
	w.trace = (w.trace ^ gp.goid ^ uint64(labsReporter)<<40) + uint64(faketime)
	w.trace = labsDraw(&w.trace)
	if !gp.labs.isInterrupted {
		gp.labs.event = w.events
		gp.labs.rests = 0
		gp.labs.hasPolled = false
	}
	labsSliceNs -= labsSpentNs
	labsSpentNs = 0
}

// labsMoment returns the hash of all switches so far, and the number of the one at which the goroutine woke up.
func labsMoment() (trace, event uint64) {
	w := labsWorld()
	if gp := getg().m.curg; gp != nil && !labsIsEnding {
		return w.trace, gp.labs.event
	}
	return w.trace, w.events
}

// labsWriteMap is called in the middle of a write to a map. Go's check for concurrent use fires only if another goroutine
// runs there.
func labsWriteMap() {
	gp := getg()
	if !labsMayInterrupt(gp) || labsDraw(&labsRandom.writes)%labsMeanMapWrites != 0 || runqempty(gp.m.p.ptr()) {
		return
	}
	labsOpenMapWrites++
	labsInterrupt(gp, goyield)
	labsOpenMapWrites--
}
