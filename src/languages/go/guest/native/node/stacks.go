package node

import (
	"runtime"
	"unsafe"
)

// A program that leaks goroutines may have millions. At most so many are told at the end of a record.
const toldGoroutinesMax = 10000

var (
	// A longer stack loses its outermost frames.
	stackBytes        [16 << 10]byte
	hasToldGoroutines bool
)

// wantsStack is true for the notes that may show how the tester got a wrong result: an applied entry, and the RPC of a clerk.
// Raft's own RPCs are too many.
func wantsStack(kind string, values []interface{}) bool {
	const methodOfCall, ofRaft = 2, "Raft."
	if kind != "call" {
		return kind == "offer"
	}
	method, _ := values[methodOfCall].(string)
	return len(method) < len(ofRaft) || method[:len(ofRaft)] != ofRaft
}

func writeStack(length int) {
	text := interface{}(view(unsafe.Pointer(&stackBytes), length))
	writeWhole(valueIn(&text), exported)
}

// tellGoroutines sends a note with the stack of each goroutine, as if that goroutine had sent it.
func tellGoroutines() {
	if hasToldGoroutines || !records {
		return
	}
	hasToldGoroutines = true
	// Each note becomes the label of the goroutine that runs, which has to keep its own.
	record("running", nil)
	ownLabel := label()
	for i, told := 0, 0; records && i < runtime.LabsGoroutineCount() && told < toldGoroutinesMax; i++ {
		if length, id, address := runtime.LabsStackAt(i, stackBytes[:]); length > 0 {
			beginNoteOf(id, labelAt(address), false, "goroutine")
			writeStack(length)
			sendNote()
			setLabel(ownLabel)
			told++
		}
	}
}
