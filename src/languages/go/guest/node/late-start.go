package node

import "time"

// On a real machine, a new goroutine may wait for a core while the next request arrives and is served. A test can ask for
// that: the seed then delays some of the goroutines that the handlers of requests start.

// The clock shows whole milliseconds, so a single one may be over at once.
const lateStart = 3 * time.Millisecond

var (
	// StartsLate is set by a program whose test asks for such delays.
	StartsLate bool
	// The goroutine that serves the latest request, and the step in which it began.
	handler     uint64
	handlerStep int
	// The goroutines that have passed a site, by their numbers. One that loses its slot may be delayed once more.
	pastFirstSite [512]uint64
)

// mayStartLate is called at every site. A goroutine's first statement is one.
func mayStartLate() {
	self := goroutine()
	slot := &pastFirstSite[self%uint64(len(pastFirstSite))]
	if *slot == self {
		return
	}
	*slot = self
	if stepCount == handlerStep && self != handler && oneIn(2) {
		time.Sleep(lateStart)
	}
}
