package node

import "unsafe"

// A build with added prints calls Probe, Show and Operand (src/prints/languages.ts). The host reads their values from the
// memory (src/harness/nodes/go/variables/show-probe.ts), because fmt would draw random numbers to walk a map.

// The kinds of a reading, and the limit, are those of src/harness/nodes/variables/reading.ts.
const (
	readValue   = '='
	readError   = '!'
	readTooMany = '+'
	readingsMax = 100
)

const (
	// A note has the same descriptor, and the length 0.
	readingDescriptor, readingLength = 0, 1
	// LIBRARY_SWITCH.isAside
	asideAt = 1032
)

type reading struct {
	probe, kind int64
	// The host learns from this pointer where the names of types are.
	roots  interface{}
	values []interface{}
	// The host writes its text here.
	line []byte
}

var (
	readingLine [2048]byte
	// The probe whose expression is being evaluated, or -1. Probes in the functions that it calls are silent.
	runningProbe = -1
	// By probe: the readings of the latest millisecond.
	readings []readingCount
	// Each function saves some state of the simulation before an expression, and restores that state afterwards.
	keepers []func(isBefore bool)
)

type readingCount struct{ atMs, count int64 }

//go:linkname writeReading runtime.write
//go:noescape
func writeReading(descriptor uintptr, data unsafe.Pointer, length int32) int32

func tellReading(probe int, kind int64, values ...interface{}) {
	r := reading{int64(probe), kind, &table, values, readingLine[:]}
	writeReading(readingDescriptor, unsafe.Pointer(&r), readingLength)
}

func isReadingDue(probe int) bool {
	if runningProbe >= 0 || goroutine() == sampler {
		return false
	}
	for len(readings) <= probe {
		readings = append(readings, readingCount{})
	}
	r := &readings[probe]
	if r.atMs != box.now {
		*r = readingCount{box.now, 0}
	}
	if r.count++; r.count == readingsMax+1 {
		tellReading(probe, readTooMany)
	}
	return r.count <= readingsMax
}

// Operand shows a truth value that the program has computed itself, and returns it.
//
//go:noinline
func Operand(probe int, value bool) bool {
	if isReadingDue(probe) {
		tellReading(probe, readValue, value)
	}
	return value
}

// Probe calls a function that calls Show, and returns true. Meanwhile clocks stand still, and no goroutine is held.
//
//go:noinline
func Probe(probe int, show func()) bool {
	if !isReadingDue(probe) {
		return true
	}
	wasHolding := isHolding
	Mute()
	keepState(true)
	runningProbe, isHolding = probe, false
	setSwitch(asideAt, 1)
	showOrRecover(show)
	setSwitch(asideAt, 0)
	runningProbe, isHolding = -1, wasHolding
	keepState(false)
	Unmute()
	return true
}

// So low an address must be on no stack that grows: the runtime would take it for a broken pointer.
//
//go:nosplit
//go:noinline
func setSwitch(address uintptr, value uint32) { **(**uint32)(unsafe.Pointer(&address)) = value }

func keepState(isBefore bool) {
	for _, keep := range keepers {
		keep(isBefore)
	}
}

func showOrRecover(show func()) {
	defer func() {
		switch reason := recover().(type) {
		case nil:
		case error:
			tellReading(runningProbe, readError, reason.Error())
		default:
			tellReading(runningProbe, readError, reason)
		}
	}()
	show()
}

// Show takes the results of a probe's expression. None of them moves to the heap for this.
//
//go:noinline
func Show(values ...interface{}) { tellReading(runningProbe, readValue, values...) }
