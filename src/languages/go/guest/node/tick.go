package node

import (
	"os"
	"runtime"
	"strconv"
	"sync"
	"time"
	_ "unsafe" // go:linkname needs it.
)

// Nothing preempts a goroutine here, and no message arrives within a step. So each turn of a loop has a cost, and a
// goroutine rests when the costs of a step add up to a millisecond. A turn polls if it has used a lock, a channel, a
// select, Gosched or the clock, or has written to a file (src/languages/go/release/patches/scheduler.ts). An atomic operation
// costs no more than a plain one, as is nearly so on a real machine.

// The costs of a turn.
const (
	// The loop works towards its own end.
	computeNs = 1
	// The loop may compute, or spin on a variable.
	spinNs = 4
	pollNs = 200
	// The engine's stack has room for a few thousand calls between two rests.
	recursivePollNs = 1000
	// The loop is taken to wait. More turns would only cost CPU time.
	waitNs = 2000
	// A server has polled for a long time without a break. Its loops still look every millisecond.
	idleNs = 40000
)

const (
	stepNs = 1000000
	// Turns of loops that compute are paid for in batches.
	batchTurns = 64
	// Such a loop is taken to wait after so many rests in a row, if it polls.
	countedRestsMax = 64
	// If it does not poll, it is taken to be endless after so many. Its rests are longer then, and it shares one core with
	// the other endless loops. Otherwise each request that got stuck in a handler would add to the CPU time of the run.
	computeRestsMax = 256
	endlessRestMs   = 16
	// Any other loop is taken to wait after so many rests without a calm time between them.
	spinRestsMax = 2
	calmMs       = 1000
	// A server is taken to be idle after so many rests in a row.
	busyRestsMax = 200
	// A loop in a server whose lock has been held for so long gets few turns: the student shall not wait long for the
	// failure. No RPC takes so long.
	hopelessMs     = 8000
	hopelessRestMs = 100
	// A loop that has started so many goroutines or RPCs within one step rests. No solution has so much to do at once.
	startsMax = 1000
)

var (
	// The budget of goroutines for a program in which a loop starts more than startsMax of them within one step.
	goroutinesMax = 2500
	// Only in a server is a loop that computes for long taken to be endless.
	isServer = true
	// Tells whether the goroutine's work takes no time; nil: it always does.
	isTimeless func() bool
)

// Since the step began, or a goroutine went to rest.
var (
	spentNs, ticks, sends int
	hasPolled             bool
	// The number of goroutines at that time.
	goroutines int
)

var (
	batch, turnsLeft = batchTurns, batchTurns
	paidPolls        int
	// The goroutines that rest now, those of them in endless loops, and the end of the last rest.
	resting, endless int
	wokeAtMs         int64
	// Rests without a break, those of them after nothing but computing, and rests since the last calm time.
	restsInRow, computeRests, recentRests int
	// The loop that rested last.
	loop     [16]uintptr
	loopSize int
	// When the program was last asked for term and role; 0: it has none.
	sampledAtMs int64
)

//go:linkname runtimePolls runtime.labsPolls
var runtimePolls int

// ProcessesData is called by a program that is no server, and may compute for seconds, or start a goroutine for each record.
func ProcessesData() {
	// Their stacks can take 400 MB.
	goroutinesMax = 50000
	isServer = false
}

func beginStep() {
	beginCosts()
	sync.LabsContend = nil
	if resting > 0 || box.now <= wokeAtMs+1 {
		return
	}
	restsInRow, computeRests = 0, 0
	if box.now > wokeAtMs+calmMs {
		recentRests = 0
	}
}

func beginCosts() {
	spentNs, ticks, sends, hasPolled, goroutines = 0, 0, 0, false, runtime.NumGoroutine()
	batch, turnsLeft, sync.LabsHeld, freed.lock = batchTurns, batchTurns, 0, nil
	takePolls()
}

// takePolls returns the number of polls since its last call.
func takePolls() int {
	before := paidPolls
	paidPolls = runtimePolls + sync.LabsPolls + time.LabsPolls + os.LabsPolls
	return paidPolls - before
}

// Turn is put into every loop that works towards its own end. It is inlined.
func Turn() {
	if turnsLeft--; turnsLeft == 0 {
		payBatch()
	}
}

func payBatch() {
	polls, costNs := takePolls(), pollNs
	if polls > batch {
		polls = batch
	}
	if restsInRow > countedRestsMax {
		costNs = waitNs
	}
	spentNs += batch*computeNs + polls*costNs
	hasPolled = hasPolled || polls > 0
	if spentNs > stepNs {
		// The next turn may be one without a lock.
		batch = 1
	}
	turnsLeft = batch
	if isRestDue() {
		rest()
	}
}

// Tick is put into every other loop.
func Tick() {
	switch polls := takePolls(); {
	case polls == 0 && recentRests < spinRestsMax:
		spentNs += spinNs
	case restsInRow < spinRestsMax:
		spentNs += pollNs
	case restsInRow > busyRestsMax && sampledAtMs > 0 && (polls > 0 || isHopeless()):
		spentNs += idleNs
	default:
		spentNs += waitNs
	}
	if ticks++; isRestDue() {
		rest()
	} else if ticks%batchTurns == 0 && sends+runtime.NumGoroutine()-goroutines > startsMax {
		if runtime.NumGoroutine() > goroutinesMax {
			panic("a loop without a pause has started more than " + strconv.Itoa(goroutinesMax) + " goroutines: put time.Sleep into it, or let it wait")
		}
		rest()
	}
}

// Recur is put into every function that may call itself.
func Recur() {
	if spentNs += computeNs; takePolls() > 0 {
		spentNs, hasPolled = spentNs+recursivePollNs, true
	}
	if isRestDue() {
		rest()
	}
}

// isRestDue prefers a turn without a lock. A poller that always rested in an inner loop would keep its lock from the others.
func isRestDue() bool {
	return spentNs > stepNs && (sync.LabsHeld == 0 || spentNs > 2*stepNs)
}

func rest() {
	hasComputed := ticks == 0 && !hasPolled
	beginCosts()
	if isTimeless != nil && isTimeless() {
		runtime.Gosched()
		return
	}
	restsInRow++
	recentRests++
	loopSize = runtime.Callers(3, loop[:])
	ms := time.Duration(1)
	if hasComputed && isServer {
		if computeRests++; computeRests > computeRestsMax {
			endless++
			defer func() { endless-- }()
			ms = endlessRestMs * time.Duration(endless)
		}
	}
	if isHopeless() && ms < hopelessRestMs {
		ms = hopelessRestMs
	}
	resting++
	time.Sleep(ms * time.Millisecond)
	resting--
	wokeAtMs = box.now
	takePolls()
}

// isHopeless tells whether the server has been unable to tell its term and role for too long.
func isHopeless() bool {
	return box.isSampled == 1 && box.now-sampledAtMs > hopelessMs
}

// appendLoop tells which loop has rested again and again, up to now: a paragraph as those of appendLocks.
func appendLoop(text []byte) []byte {
	if resting == 0 {
		return text
	}
	text = strconv.AppendInt(append(text, "loop 0 "...), int64(restsInRow), 10)
	return append(appendFrames(append(text, '\n'), loop[:loopSize]), '\n')
}
