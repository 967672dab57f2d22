package node

import (
	"runtime"
	"sync"
)

// Calls that a test makes from several goroutines at once may overlap: they then begin in one step, in an order that the
// seed draws, and contend for locks. No time passes for that, so no message or timer falls between two statements.

const (
	// On a real machine, too, one call often ends before the next one begins.
	overlapsOneIn = 2
	// Another goroutine reaches a lock first.
	losesOneIn = 4
	// The same for a goroutine that has just had a lock. Go's mutex favours the one that is running.
	losesAgainOneIn = 64
)

var (
	// The calls that wait for the others of their moment.
	gathered []task
	// The last call has announced another one.
	expectsCall bool
	lastLocker  uint64
)

// takeCall serves a call of the test. isFollowed: the test has made another one at the same moment.
func takeCall(t task, isFollowed bool) {
	overlaps := len(gathered) > 0 || isFollowed && !expectsCall && oneIn(overlapsOneIn)
	expectsCall = isFollowed
	if !overlaps {
		work(t)
		return
	}
	gathered = append(gathered, t)
	other := draw(uint64(len(gathered)))
	gathered[len(gathered)-1], gathered[other] = gathered[other], t
	if isFollowed {
		return
	}
	for _, each := range gathered {
		work(each)
	}
	gathered, sync.LabsContend = nil, contend
}

// contend is called before every Lock until the step ends.
func contend() {
	self, odds := goroutine(), uint64(losesOneIn)
	if self == sampler || sync.LabsHeld > 0 {
		return
	}
	if self == lastLocker {
		odds = losesAgainOneIn
	}
	if oneIn(odds) {
		runtime.Gosched()
	}
	lastLocker = self
}
