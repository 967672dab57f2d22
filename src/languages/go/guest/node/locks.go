// The native machine has this file, too.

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
	// The place at which the function that took the lock has returned with it, and its caller.
	returned [2]uintptr
}

var (
	claims     [256]claim
	claimCount int
)

// goroutine returns the number of the goroutine that asks.
//
//go:linkname goroutine runtime.labsGoroutine
var goroutine func() uint64

// The steps of a lock's use, as sync reports them (src/languages/go/release/patches/patches.ts).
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
			c.lock, c.goroutine, c.isHeld, c.sinceMs = lock, self, false, nowMs()
			c.returned[0] = 0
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
		claims[own].isHeld, claims[own].sinceMs = true, nowMs()
	case own >= 0:
		forget(own)
	case step == freesLock && held >= 0:
		// Another goroutine may free a lock.
		forget(held)
	}
}

// Returns is put wherever a function may return with a lock that it has taken. That is legal, so it is only noted.
//
//go:noinline
func Returns() {
	if claimCount > 0 {
		noteReturn()
	}
}

func noteReturn() {
	self := goroutine()
	for i := range claims[:claimCount] {
		c := &claims[i]
		if !c.isHeld || c.goroutine != self || c.returned[0] != 0 {
			continue
		}
		runtime.Callers(3, c.returned[:])
		if !c.wasMadeWithin(c.returned[1]) {
			c.returned[0] = 0
		}
	}
}

func (c *claim) wasMadeWithin(call uintptr) bool {
	for _, frame := range c.frames[:c.count] {
		if frame == call {
			return true
		}
	}
	return false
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
				if has.returned[0] != 0 {
					text = append(appendFrames(append(text, "returned 0 0\n"...), has.returned[:]), '\n')
				}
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

// appendFrames adds functions and lines in the form of a stack that Go's runtime prints.
func appendFrames(text []byte, pcs []uintptr) []byte {
	for rest := runtime.CallersFrames(pcs); ; {
		frame, more := rest.Next()
		text = append(text, frame.Function+"()\n\t"+frame.File+":"+strconv.Itoa(frame.Line)+"\n"...)
		if !more {
			return text
		}
	}
}
