package node

import (
	"runtime"
	"strconv"
	"time"
)

// Turns that loops may take within one step before time passes.
const turnsMax = 10000

// The same for loops that have used all of them in the step before, too: they wait for something by looking.
const turnsMaxWaiting = 500

// A loop that has started so many goroutines or RPCs within one step lets time pass. No solution has so much to do at once.
const startsMax = 1000

// With so many goroutines, and a loop that starts more, a program will never do anything else: it would use up its memory.
const goroutinesMax = 2500

// A loop in a server whose lock has been held for so long gets few turns: the student shall not wait long for the failure.
// No RPC takes so long.
const hopelessMs = 8000

var (
	turns, sends = 0, 0
	// The number of goroutines when the step began.
	goroutines   = 0
	limit        = turnsMax
	lastLimitHit time.Time
	// The loop that was stopped last, and how often without a break.
	loop     [16]uintptr
	loopSize = 0
	loopHits = 0
	// How long it was stopped for.
	rest = time.Millisecond
	// When the program was last asked for term and role.
	sampledAtMs int64
)

func beginStep() { turns, sends, goroutines, freed.lock = 0, 0, runtime.NumGoroutine(), nil }

// Tick is put into every loop that may spin. Nothing preempts a goroutine here: without it, a loop that waits for other
// goroutines by looking at a variable would never end.
func Tick() {
	turns++
	if turns > limit {
		letTimePass()
	} else if turns%64 == 0 && sends+runtime.NumGoroutine()-goroutines > startsMax {
		if runtime.NumGoroutine() > goroutinesMax {
			panic("a loop without a pause starts goroutines by the thousand: put time.Sleep into it, or let it wait")
		}
		letTimePass()
	}
}

func letTimePass() {
	beginStep()
	now := time.Now()
	if now.Sub(lastLimitHit) <= 2*rest {
		limit = turnsMaxWaiting
		loopHits++
	} else {
		limit = turnsMax
		loopHits = 1
	}
	loopSize = runtime.Callers(3, loop[:])
	lastLimitHit = now
	rest = time.Millisecond
	if box.isSampled == 1 && box.now-sampledAtMs > hopelessMs {
		rest = 100 * time.Millisecond
	}
	time.Sleep(rest)
}

// appendLoop tells which loop has been stopped again and again, up to now: a paragraph as those of appendLocks.
func appendLoop(text []byte) []byte {
	if loopHits == 0 || time.Since(lastLimitHit) > 2*rest {
		return text
	}
	text = strconv.AppendInt(append(text, "loop 0 "...), int64(loopHits), 10)
	return append(appendFrames(append(text, '\n'), loop[:loopSize]), '\n')
}
