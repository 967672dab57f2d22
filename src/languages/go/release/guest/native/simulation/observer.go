package runtime

import "unsafe"

// What src/languages/go/guest/native/node needs to watch a program without changing its run.

// The goroutines that stand in the middle of a write to a map.
var labsOpenMapWrites int

// LabsOnSystemStack calls a function without growing the goroutine's stack, which would move later objects of the heap.
//
//go:nosplit
func LabsOnSystemStack(f func()) { systemstack(func() { f() }) }

// LabsGoroutine describes the goroutine that runs; its id is 0 if none does. A new goroutine inherits the profiler's label.
func LabsGoroutine() (id uint64, label *uintptr, isPanicking bool) {
	gp := getg().m.curg
	if gp == nil {
		return 0, nil, false
	}
	return gp.goid, (*uintptr)(unsafe.Pointer(&gp.labels)), gp._panic != nil
}

// LabsAside calls a function while the clock and the random numbers stand still.
func LabsAside(f func()) {
	random, spentNs, sliceNs := labsRandom, labsSpentNs, labsSliceNs
	labsIsAside++
	f()
	labsIsAside--
	labsRandom = random
	labsSpentNs, labsSliceNs = spentNs, sliceNs
}

// LabsMayWalkMaps is false if Go could take that for a race.
func LabsMayWalkMaps() bool { return !raceenabled && labsOpenMapWrites == 0 }

func LabsRecords() bool                    { return labsRun.records }
func LabsStartNs() int64                   { return labsRun.startNs }
func LabsIsInHeap(at unsafe.Pointer) bool  { return inheap(uintptr(at)) }
func LabsTypeName(t unsafe.Pointer) string { return toRType((*_type)(t)).string() }
