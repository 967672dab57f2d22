package node

import (
	"runtime"
	"strconv"
	"sync"
)

// The stacks of a process may take so much.
const stacksBytes = 4 << 20

func init() {
	if runtime.LabsNotesPlaces() {
		sync.LabsLock = noteLock
		runtime.LabsExamine = examine
	}
	beginHolds()
}

func nowMs() int64 { return runtime.LabsElapsedMs() }

// examine tells labs where the goroutines of a process stand at its end, who holds the locks that they wait for, and
// what its servers hold.
func examine() {
	sync.LabsLock = nil
	if goroutine, rests := runtime.LabsBusyLoop(); rests > 0 {
		runtime.LabsReport("loop", strconv.FormatUint(goroutine, 10)+" "+strconv.Itoa(rests))
	}
	runtime.LabsReport("claims", string(appendLocks(nil)))
	stacks := make([]byte, stacksBytes)
	runtime.LabsReport("goroutines", string(stacks[:runtime.Stack(stacks, true)]))
	runtime.LabsOnSystemStack(tellWatched)
}
