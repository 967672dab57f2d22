// Package node connects a Go program with the simulator's node protocol (src/harness/nodes/protocol.ts): events in,
// effects out.
//
// The host writes an event into the mailbox and resumes the program. The program runs until all of its goroutines wait.
// Then the host takes the effects out of the mailbox. One thread runs everything and nothing preempts a goroutine, so
// this package needs no locks.
package node

import (
	"os"
	"runtime"
	"sync"
	"syscall/js"
	"unsafe"
)

// Kinds of events: the node protocol's own, and those between the host and this package.
const (
	eventTimer   = 1
	eventRPC     = 2
	eventReply   = 3
	eventCall    = 4
	eventApplied = 5
	eventFile    = 6
	eventBoot    = 7
	// All goroutines wait: a moment to ask the program for its term and role.
	eventSample = 20
	// a: the size of the texts of the next event.
	eventGrow = 21
	// The host wants to know what every goroutine does.
	eventStacks = 22
	// The host wants to know what frames are: numbers with spaces between them.
	eventFrames = 23
	// The host wants to know who has and wants which lock, and which loop never pauses.
	eventTrouble = 24
	// The program is a copy now, in which the node of the last event goes on alone. b: a seed.
	eventApart = 25
	// The race detector proves itself (races.go).
	eventCanary = 26
	// The holds of the node that boots or goes on alone next. a: a seed, or 0; c: the listed holds.
	eventHolds = 30
	// A step of a server that has left the run. The program answers in b: 1 if it has something to kill.
	eventKill = 31
)

// Details of a call (OVERLAP in src/harness/nodes/protocol.ts).
const callAlone, callFollowed = 0, 1

// The mailbox is shared with the host (src/languages/go/wasm/mailbox.ts), which sees fields of eight bytes.
type mailbox struct {
	in, inCap int64 // where the host puts an event's texts
	kind      int64
	node      int64 // the node that the event is for
	a, b      int64
	c, d      int64 // lengths of the event's texts
	out       int64 // the effects of the event's node
	outLen    int64
	isSampled int64 // 1: a question for term and role has no answer yet
	waiting   int64 // how many answers the program waits for from outside
	stacks    int64
	stacksLen int64
	memoryEnd int64 // where the program's memory ends so far, is written here
	// 1: the host wants to know where each effect comes from (places.go).
	notesPlaces, places, placesLen int64
	now                            int64 // virtual time, ms
	isMaker                        int64 // 1: the program only runs constructors (apart.go)
	isMade                         int64 // 1: the constructor of the event's node has returned
	drawsOrder                     int64 // 1: the seed decides the order of goroutines (order.go)
	roots                          int64 // where the variables begin (roots.go)
	traits                         int64 // of the year's tester (traits.go)
	showsState                     int64 // 1: it wants a sample after every step (show.go)
}

var (
	box mailbox
	in  = make([]byte, 64*1024)
	// The node that the current event is for.
	current *Node
	nodes   = map[int]*Node{}
	boots   = make(chan boot, 1)
	samples = make(chan struct{}, 1)
)

func nowMs() int64 { return box.now }

// Where the memory ends that Go's runtime has taken so far.
//
//go:linkname memoryEnd runtime.bloc
var memoryEnd uintptr

// What Go's runtime begins with when the program draws its first number there: math/rand draws there, too,
// unless rand.Seed has an effect.
//
//go:linkname runtimeSeed runtime.labsSeed
var runtimeSeed uint64

func address(b []byte) int64 {
	if cap(b) == 0 {
		return 0
	}
	return int64(uintptr(unsafe.Pointer(&b[:1][0])))
}

// handle takes an event out of the mailbox. It must not block: the host's call runs on its goroutine.
// It returns false when nothing but time has passed.
func handle() bool {
	kind, a, b := box.kind, int(box.a), int(box.b)
	c, d := in[:box.c], in[box.c:box.c+box.d]
	switch kind {
	case eventSample:
		select {
		case samples <- struct{}{}:
		default:
		}
		return true
	case eventGrow:
		in = make([]byte, a)
		box.in, box.inCap = address(in), int64(len(in))
		return true
	case eventStacks:
		noteStacks(true)
		return true
	case eventFrames:
		tell(describeFrames(string(c)))
		return true
	case eventTrouble:
		tell(appendGap(appendLoop(appendLocks(nil))))
		return true
	case eventHolds:
		planHolds(a, b == 1, c)
		return true
	}
	beginStep()
	stepCount++
	box.placesLen = 0
	leaveSeed()
	if current != nil {
		// The host has taken them.
		current.out = current.out[:0]
		current.isElsewhere = box.isMaker != 0 && current.isMade
	}
	current = nodes[int(box.node)]
	if current == nil || kind == eventBoot {
		current = &Node{id: int(box.node), out: make([]byte, 0, 4*1024), ready: make(chan struct{})}
		nodes[current.id] = current
	}
	current.hasNews = false
	current.publish()
	current.publishMade()
	if kind == eventRPC || kind == eventReply || kind == eventCall {
		endHoldsAtMessage()
	}
	switch kind {
	case eventApart:
		goOnAlone(int64(b))
		beginHolds()
	case eventKill:
		if afterKill() {
			box.b = 1
		}
	case eventTimer:
		return false
	case eventRPC:
		work(task{current, a, string(c), string(d), true})
	case eventReply:
		answer(a, string(d), b == 1)
	case eventCall:
		if t := (task{current, a, string(c), string(d), false}); b == callAlone {
			work(t)
		} else {
			takeCall(t, b == callFollowed)
		}
	case eventApplied:
		answer(a, "", true)
	case eventFile:
		answer(a, string(d), b == 1)
	case eventBoot:
		if box.notesPlaces != 0 {
			sync.LabsLock = noteLock
		}
		chance = uint64(b)
		if box.drawsOrder != 0 {
			sync.LabsLock = orderLock
		}
		beginHolds()
		disk := append([]byte(nil), d...)
		boots <- boot{current, string(c), int64(b), disk[:a:a], disk[a:]}
	}
	return true
}

type outcome struct {
	value string
	ok    bool
}

var (
	nextID = 1
	// Who waits for an answer from outside, by the id that the answer carries.
	waiting = map[int]question{}
)

type question struct {
	answers chan outcome
	// It goes to a device of the node's machine, such as a socket, and not to another node or the tester.
	isForDevice bool
}

// ask returns an id and the channel on which the answer to it arrives.
func ask() (int, chan outcome) { return await(false) }

// askDevice is ask for a request to a device.
func askDevice() (int, chan outcome) { return await(true) }

func await(isForDevice bool) (int, chan outcome) {
	id, answers := nextID, make(chan outcome, 1)
	nextID++
	waiting[id] = question{answers, isForDevice}
	box.waiting++
	return id, answers
}

func answer(id int, value string, ok bool) {
	answers := waiting[id].answers
	if answers == nil {
		return
	}
	delete(waiting, id)
	box.waiting--
	answers <- outcome{value, ok}
}

type task struct {
	node         *Node
	id           int
	method, args string
	isRPC        bool
}

var idle []chan task

// renumber gives the goroutine the number of a new one.
//
//go:linkname renumber runtime.labsRenumber
var renumber func()

// work serves a task on a goroutine of its own. That inherits nothing from an earlier one but its stack, which has grown already.
func work(t task) {
	if n := len(idle); n > 0 {
		worker := idle[n-1]
		idle = idle[:n-1]
		worker <- t
		return
	}
	worker := make(chan task, 1)
	worker <- t
	go func() {
		for t := range worker {
			signalTask(t.isRPC)
			<-t.node.ready
			code, serve := byte('V'), t.node.program.Call
			if t.isRPC {
				code, serve = 'R', t.node.program.RPC
			}
			beginWalk(t)
			result := serve(t.method, t.args)
			endTask(t.isRPC)
			signalResult(t.isRPC)
			t.node.effect(code).number(t.id, '\t').text(result, '\n')
			renumber()
			idle = append(idle, worker)
		}
	}()
}

// noteStacks notes where goroutines are: all of them, or the one that asks.
func noteStacks(ofAll bool) {
	text := make([]byte, 256*1024)
	tell(text[:runtime.Stack(text, ofAll)])
}

// tell gives the host a text about the program.
func tell(text []byte) { box.stacks, box.stacksLen = address(text), int64(len(text)) }

// open tells the host where the mailbox is.
func open() {
	box.in, box.inCap = address(in), int64(len(in))
	box.memoryEnd = int64(uintptr(unsafe.Pointer(&memoryEnd)))
	box.roots = openRoots()
	js.LabsEvent = handleMuted
	os.LabsExit = func() { noteStacks(false) }
	js.Global().Set("mailbox", int(uintptr(unsafe.Pointer(&box))))
}
