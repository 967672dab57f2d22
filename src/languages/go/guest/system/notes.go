package node

import "unsafe"

// Notes tell the host what the servers of a test do (src/languages/go/guest/prepare/notes.go). The host reads their values from the
// memory (src/languages/go/wasm/machine/go-note.ts). A note allocates nothing and lets no other goroutine run, and the
// program does the same whether or not anybody listens.

type note struct {
	kind   string
	values []interface{}
}

// Go's runtime prints only to the descriptors 1 and 2.
const noteDescriptor = 0

//go:linkname writeToHost runtime.write
//go:noescape
func writeToHost(descriptor uintptr, data unsafe.Pointer, length int32) int32

//go:linkname setLabel runtime/pprof.runtime_setProfLabel
func setLabel(label unsafe.Pointer)

//go:linkname getLabel runtime/pprof.runtime_getProfLabel
func getLabel() unsafe.Pointer

// A goroutine inherits the profiler's label from the one that starts it. The host gives each server an address in this
// array as its label. To the profiler, zeros are an empty set of labels.
var labels [8192]byte

func init() {
	setLabel(unsafe.Pointer(&labels))
	Note("labels", &labels)
	setLabel(nil)
}

// Note shows values to the host.
//
//go:noinline
func Note(kind string, values ...interface{}) {
	n := note{kind, values}
	writeToHost(noteDescriptor, unsafe.Pointer(&n), 0)
}

// Offer notes a value that is about to be sent, and returns it. The number is that of its case in a select, or 0.
func Offer(number int, channel, value interface{}) interface{} {
	Note("offer", number, channel, value)
	return value
}

// Labelled passes the caller's label to a function of time.AfterFunc, whose goroutine inherits none.
func Labelled(f func()) func() {
	label := getLabel()
	return func() {
		setLabel(label)
		f()
	}
}
