// Joins the package node under `labs go test`, where a program is a process of a simulated machine
// (src/languages/go/wasm/machine). The file's name sorts after node.go, so its init runs when the node has booted.
package node

import (
	"encoding/gob"
	"os"
	"time"
	_ "unsafe"
)

// Result is what the machine answers to a system call: data, or the reason why it has failed.
type Result = outcome

// Data returns the result's text, and whether the call has succeeded.
func (r outcome) Data() (string, bool) { return r.value, r.ok }

// Ask makes a system call, and returns the channel on which its result arrives.
func Ask(operation string, handle int, data string) <-chan Result {
	var id int
	var results chan Result
	outsideBubble(func() { id, results = ask() })
	systemCall(id, operation, handle, len(data)).text(data, '\n')
	return results
}

// NewSignal returns a channel with room for one signal. Like those of Ask it belongs to no bubble of testing/synctest:
// a goroutine that waits for the machine is not durably blocked.
func NewSignal() (signal chan struct{}) {
	outsideBubble(func() { signal = make(chan struct{}, 1) })
	return signal
}

// Tell makes a system call without a result.
func Tell(operation string, handle int, data []byte) {
	n := systemCall(0, operation, handle, len(data))
	n.out = append(n.out, data...)
	n.text("", '\n')
}

func systemCall(id int, operation string, handle, length int) *Node {
	return current.effect('F').number(id, '\t').text(operation, '\t').number(handle, '\t').number(length, '\t')
}

// Size of the stack with which a goroutine begins.
//
//go:linkname firstStackBytes runtime.startingStackSize
var firstStackBytes uint32

func init() {
	// Testers start several goroutines for each RPC. To use gob, a stack of 2 KiB would be copied twice.
	firstStackBytes = 8 << 10
	ProcessesData()
	isTimeless = isInBubble
	delays = uint64(first.seed)
	gob.LabsEncoded = encoded
	// The machine looks for deadlocks while the goroutines are still there.
	os.LabsExit = func() { <-Ask("exit", 0, "") }
}

var (
	// The state of the generator that draws the delays of goroutines.
	delays uint64
	// Goroutines that have begun since the last whole period.
	begun, period int64
	// Goroutines that wait for their beginning.
	delayed int64
	// Bytes that have been encoded, and have not taken time yet.
	unpaidBytes int
)

const (
	periodMs = 100
	// After so many goroutines in one period, each further one waits a millisecond longer.
	begunPerDelay = 50
	delayMsMax    = 3
	// A real machine encodes a log about five times as fast, and about half as fast with the race detector.
	bytesPerMs  = 16 << 10
	encodeMsMax = 20
)

// Begin is put at the beginning of every function literal that is started as a goroutine. A network in Go starts one for
// each message, so a client that never pauses gets a bounded number of replies in a virtual second. A goroutine holds
// no lock there, and keeps no other one waiting.
func Begin() {
	if isInBubble() {
		return
	}
	if now := box.now / periodMs; now != period {
		period, begun = now, 0
	}
	begun++
	delays += 0x9e3779b97f4a7c15
	more := begun / begunPerDelay
	// One client alone is not slowed down: a test may ask it for 200,000 calls in two minutes.
	if more > delayed {
		more = delayed
	}
	ms := more
	if mix(delays)%4 == 0 {
		ms++
	}
	if ms > delayMsMax {
		ms = delayMsMax
	}
	delayed++
	time.Sleep(time.Duration(ms) * time.Millisecond)
	delayed--
	if ms > 0 {
		Note("resume")
	}
}

// LimitTime tells the machine that the tester fails the test if it takes so many more seconds. 0: it no longer does.
func LimitTime(seconds int) { Tell("limit", seconds, nil) }

// encoded lets long messages take time. A server that saves its whole log at each entry gets slower, as on a real machine.
func encoded(bytes int) {
	if bytes < bytesPerMs/4 || isInBubble() {
		return
	}
	unpaidBytes += bytes
	ms := unpaidBytes / bytesPerMs
	unpaidBytes %= bytesPerMs
	if ms > encodeMsMax {
		ms = encodeMsMax
	}
	time.Sleep(time.Duration(ms) * time.Millisecond)
	paidBytes += bytes
}

// The bytes whose encoding has taken time since the last save.
var paidBytes int

// Saving lets a long log take as much time as if gob had encoded it in one piece, as on the native machine.
func Saving(state []byte) {
	const freeBytes = 16 << 10
	encoded(len(state) - paidBytes - freeBytes)
	paidBytes = 0
}
