package node

import (
	"runtime"
	"strconv"
	"sync"
	_ "unsafe" // go:linkname needs it.
)

// A claim is a goroutine that has a lock or waits for one. Claims are noted while the host wants to know places: like noting
// these, it takes no memory.
type claim struct {
	lock      *sync.Mutex
	goroutine uint64
	isHeld    bool
	sinceMs   int64
	frames    [16]uintptr
	count     int
}

var (
	claims     [256]claim
	claimCount int
)

// goroutine returns the number of the goroutine that asks.
//
//go:linkname goroutine runtime.labsGoroutine
var goroutine func() uint64

// The steps of a lock's use, as sync reports them (src/submission/go/patches/patches.ts).
const (
	wantsLock = iota
	hasLock
	freesLock
	// It no longer waits: an RWMutex has a Mutex inside, which tells who has it.
	stopsWaiting
)

func noteLock(lock *sync.Mutex, step int) {
	self := goroutine()
	if step == wantsLock {
		if claimCount < len(claims) {
			c := &claims[claimCount]
			claimCount++
			c.lock, c.goroutine, c.isHeld, c.sinceMs = lock, self, false, box.now
			c.count = runtime.Callers(3, c.frames[:])
		}
		return
	}
	// The latest claim of its own that the step is about, and whoever has the lock.
	own, held := -1, -1
	for i := 0; i < claimCount; i++ {
		if c := &claims[i]; c.lock == lock && c.isHeld {
			held = i
		}
		if c := &claims[i]; c.lock == lock && c.goroutine == self && c.isHeld == (step == freesLock) {
			own = i
		}
	}
	switch {
	case step == hasLock && own >= 0:
		claims[own].isHeld, claims[own].sinceMs = true, box.now
	case own >= 0:
		forget(own)
	case step == freesLock && held >= 0:
		// Another goroutine may free a lock.
		forget(held)
	}
}

func forget(index int) {
	claimCount--
	claims[index] = claims[claimCount]
}

// appendLocks tells who waits for which lock, and who has it: paragraphs that begin with a line of words.
func appendLocks(text []byte) []byte {
	for i := range claims[:claimCount] {
		wants := &claims[i]
		if wants.isHeld {
			continue
		}
		text = appendClaim(append(text, "wants"...), wants)
		for j := range claims[:claimCount] {
			if has := &claims[j]; has.isHeld && has.lock == wants.lock {
				text = appendClaim(append(text, "has"...), has)
			}
		}
	}
	return text
}

func appendClaim(text []byte, c *claim) []byte {
	text = strconv.AppendUint(append(text, ' '), c.goroutine, 10)
	text = strconv.AppendInt(append(text, ' '), c.sinceMs, 10)
	return append(appendFrames(append(text, '\n'), c.frames[:c.count]), '\n')
}
