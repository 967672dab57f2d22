package runtime

// What src/languages/go/guest/native/node/holds.go needs to hold a goroutine.

// LabsWalker is kept for each goroutine.
type LabsWalker struct {
	Goroutine uint64
	LastSite  string
	Locks     int
	// When its last sleep in a test began.
	SleptAtMs int64
}

// LabsHoldCounts counts for all processes together, so one number names a hold or a passing of a site.
type LabsHoldCounts struct {
	Holds, Passings uint32
	// The end of the last hold.
	UntilMs int64
}

func LabsPlannedHolds() *LabsHoldPlan   { return &labsRun.holds }
func LabsCountedHolds() *LabsHoldCounts { return &labsWorld().holdCounts }

func LabsOwnWalker() *LabsWalker {
	gp := getg()
	// Go reuses the memory of a goroutine that has ended.
	if gp.labs.walker.Goroutine != gp.goid {
		gp.labs.walker = LabsWalker{Goroutine: gp.goid}
	}
	return &gp.labs.walker
}

// LabsMayHold tells what the goroutine may do now. The clock of testing/synctest must not see a hold.
func LabsMayHold() (mayYield, maySleep bool) {
	gp := getg()
	return labsMaySwitch(gp), labsMayInterrupt(gp)
}

// LabsHold lets the other goroutines run.
func LabsHold(ns int64) {
	if ns == 0 {
		labsInterrupt(getg(), Gosched)
	} else {
		labsInterrupt(getg(), func() { timeSleep(ns) })
	}
}

// LabsSkipTime advances the clock, and lets no other goroutine run.
func LabsSkipTime(ns int64) { labsWork(ns) }
