package node

// A build with added prints calls Probe, Show and Operand (src/languages/go/source/source-language.ts). Each machine has its own readings.go.

// The kinds of a reading, and the limit, are those of src/harness/nodes/variables/reading.ts.
const (
	readValue   = '='
	readError   = '!'
	readTooMany = '+'
	readingsMax = 100
)

var (
	// The probe whose expression is being evaluated, or -1. Probes in the functions that it calls are silent.
	runningProbe = -1
	// By probe: the readings of the latest millisecond.
	readings = firstReadings[:]
	// To allocate them would move the objects of the program.
	firstReadings [1024]readingCount
)

type readingCount struct{ atMs, count int64 }

func isReadingDue(probe int) bool {
	if runningProbe >= 0 || !mayRead() {
		return false
	}
	for len(readings) <= probe {
		readings = append(readings, readingCount{})
	}
	r := &readings[probe]
	if now := nowMs(); r.atMs != now {
		*r = readingCount{now, 0}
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

// Probe calls a function that calls Show, and returns true.
//
//go:noinline
func Probe(probe int, show func()) bool {
	if !isReadingDue(probe) {
		return true
	}
	runningProbe = probe
	aside(func() { showOrRecover(show) })
	runningProbe = -1
	return true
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
