package node

import (
	"runtime"
	"sync"
	"time"
)

// Usually a goroutine runs until it waits, even if it has woken another one. That is plain Go's usual order, too
// (tests/go/conformance/order.go). In a run that draws the order, the seed chooses among others that a real machine has:
//   - After a send, either the sender or the receiver goes on first.
//   - Before a Lock, other goroutines may run.
//   - Between an Unlock and the next Lock of the same mutex, a moment may pass, in which messages arrive.

// Time between two pauses of a node, ms: a loop that locks in each turn must not be slowed down.
const pauseEveryMs = 10

var (
	chance uint64
	// The goroutine that asks for term and role. It never gives way.
	sampler   uint64
	heldLocks int
	// The last Unlock of this step.
	freed       claim
	nextPauseMs int64
	roleChanges int
	// The Unlock and the Lock around the last pause in which term or role changed; and the last such pair that was in a
	// call by the test.
	gap, gapInCall [2]claim
)

// draw returns a number from 0 to count - 1.
func draw(count uint64) uint64 {
	chance += 0x9e3779b97f4a7c15
	return mix(chance) % count
}

func oneIn(count uint64) bool { return draw(count) == 0 }

// Yield is put behind every send that can block.
func Yield() {
	stayBehind()
	if box.drawsOrder != 0 && oneIn(2) {
		runtime.Gosched()
	}
}

// Offered is put behind a send in a select with a default. Such a sender has not waited for its receiver.
func Offered() {
	if box.drawsOrder != 0 {
		Yield()
	}
}

func orderLock(lock *sync.Mutex, step int) {
	self := goroutine()
	switch {
	case step == hasLock:
		heldLocks++
	case step == freesLock:
		// Nobody has heard of a TryLock.
		if heldLocks > 0 {
			heldLocks--
		}
		if heldLocks == 0 && self != sampler {
			freed.lock, freed.goroutine = lock, self
			freed.count = runtime.Callers(3, freed.frames[:4])
		}
	case step != wantsLock || self == sampler || heldLocks > 0:
	case freed.lock == lock && freed.goroutine == self && box.now >= nextPauseMs && !oneIn(4):
		pause()
	case oneIn(8):
		runtime.Gosched()
	}
	if box.notesPlaces != 0 {
		noteLock(lock, step)
	}
}

func pause() {
	unlock, changes := freed, roleChanges
	nextPauseMs = box.now + pauseEveryMs
	// The clock shows whole milliseconds, so a single one may be over at once.
	time.Sleep(2 * time.Millisecond)
	if roleChanges != changes {
		gap = [2]claim{unlock, {goroutine: unlock.goroutine, sinceMs: box.now}}
		gap[1].count = runtime.Callers(4, gap[1].frames[:])
	}
}

// endTask keeps a gap that was in a call by the test, such as Start. Other goroutines have harmless gaps all the time.
func endTask(isRPC bool) {
	if gap[1].goroutine != goroutine() {
		return
	}
	if !isRPC {
		gapInCall = gap
	}
	gap[1].goroutine = 0
}

// appendGap adds the two ends of that gap, as paragraphs like those of appendLocks.
func appendGap(text []byte) []byte {
	for i := range gapInCall {
		if gapInCall[i].count > 0 {
			text = appendClaim(append(text, "gap"...), &gapInCall[i])
		}
	}
	return text
}
