package runtime

// A goroutine rests only after long work of its own (costs.go), so the short goroutines of a stress test would run one
// after the other. Therefore all goroutines share a time slice. The one that uses it up lets another one go first, at its
// next site (src/languages/go/guest/prepare/holds.go). That is no pause, so it cannot make a correct program miss a deadline.

// The length of the first slice after the process was idle. The later ones are drawn, or they could keep step with a loop.
const labsFullSliceNs = 1e6

// What was left of the slice when the running goroutine woke up, less the sites that it has passed since.
var labsSliceNs int64 = labsFullSliceNs

// labsBeginSlice makes up for the work so far, which the next switch takes off the slice.
func labsBeginSlice(ns int64) { labsSliceNs = labsSpentNs + ns }

// LabsPassSite counts a site as work, because an atomic operation has no cost. It is inlined.
func LabsPassSite() {
	if labsSliceNs -= labsPollNs; labsSliceNs < labsSpentNs {
		labsEndSlice()
	}
}

//go:noinline
func labsEndSlice() {
	gp := getg()
	if faketime == 0 || !labsMaySwitch(gp) {
		return
	}
	labsBeginSlice(int64(labsDraw(&labsRandom.order) % labsFullSliceNs))
	if !runqempty(gp.m.p.ptr()) {
		labsInterrupt(gp, goyield)
	}
}

// labsInterrupt lets other goroutines run while a function waits. The goroutine keeps its costs, so a loop that polls
// still has to rest.
func labsInterrupt(gp *g, wait func()) {
	spentNs := labsSpentNs
	gp.labs.isInterrupted = true
	wait()
	gp.labs.isInterrupted = false
	labsSpentNs = spentNs
	labsSliceNs += spentNs
}
