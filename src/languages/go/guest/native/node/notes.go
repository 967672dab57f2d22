package node

import (
	"reflect"
	"runtime"
	"unsafe"
)

// Notes tell labs what the servers of a test do (src/languages/go/guest/prepare/notes.go). A note allocates nothing and lets no other
// goroutine run, so the run is the same whether or not it is recorded.

const notesMax = 4 << 20

var (
	isVirtual = runtime.LabsIsVirtual()
	records   = runtime.LabsRecords()
	notesSent uintptr
	// A goroutine's label is the address in this array that has the number of its last note, or of its parent's before it
	// began. So labs knows for which server it works. To the profiler, zeros are an empty set of labels.
	labels [notesMax + 64]byte
	// The types of the elements of the channels that constructors were given. No other send can hand over an entry.
	appliedTypes [16]*goType
)

func init() {
	if records {
		runtime.LabsObserver = observe
	}
}

// Note shows values to labs.
//
//go:noinline
func Note(kind string, values ...interface{}) {
	if !isVirtual {
		return
	}
	if kind == "return" && len(values) > 0 {
		followResult(valueIn(&values[0]))
	}
	if records {
		runtime.LabsOnSystemStack(func() { record(kind, values) })
	}
	if kind == "stop" {
		unfollow(valueIn(&values[1]))
	}
}

// Offer notes a value that is about to be sent, and returns it. The number is that of its case in a select, or 0.
func Offer(number int, channel, value interface{}) interface{} {
	Note("offer", number, channel, value)
	return value
}

// Labelled passes the caller's label to a function of time.AfterFunc, whose goroutine inherits none.
func Labelled(f func()) func() {
	if !isVirtual {
		return f
	}
	number := label()
	return func() {
		setLabel(number)
		f()
	}
}

func label() uintptr {
	if _, at, _ := runtime.LabsGoroutine(); at != nil {
		return labelAt(*at)
	}
	return 0
}

func labelAt(address uintptr) uintptr {
	if number := address - uintptr(unsafe.Pointer(&labels)); number <= notesMax {
		return number
	}
	return 0
}

// setLabel leaves a label that the program has set for its profiler.
func setLabel(number uintptr) {
	isOurs := label() != 0
	if _, at, _ := runtime.LabsGoroutine(); at != nil && number != 0 && (*at == 0 || isOurs) {
		*at = uintptr(unsafe.Pointer(&labels[number]))
	}
}

func record(kind string, values []interface{}) {
	if kind == "offer" && *slotOfApplied(valueIn(&values[1])) == nil {
		return
	}
	lookAtServers()
	beginNote(kind)
	for i := range values {
		value := valueIn(&values[i])
		if kind == "make" && value.kind() == reflect.Chan {
			*slotOfApplied(value) = value.element
		}
		writeWhole(value, detailOf(kind, i, value))
	}
	if wantsStack(kind, values) {
		writeStack(runtime.LabsOwnStack(stackBytes[:]))
	}
	sendNote()
}

// slotOfApplied returns the slot with a channel's type of elements, or else a free one, or else the last.
func slotOfApplied(channel goValue) **goType {
	i := 0
	for i < len(appliedTypes)-1 && appliedTypes[i] != nil && appliedTypes[i] != channel.element {
		i++
	}
	return &appliedTypes[i]
}

func detailOf(kind string, position int, value goValue) detail {
	const receiver, replyOfHandler, replyOfCall = 1, 3, 4
	switch {
	case kind == "make", kind == "call" && position == receiver:
		return outline
	case kind == "offer":
		return allFields
	case kind == "return":
		if serverIn(value).goType != nil {
			return identity
		}
	case position == receiver, kind == "handle" && position == replyOfHandler, kind == "call" && position == replyOfCall:
		return identity
	}
	return exported
}

// observe hears the kind of each report before it is sent, and of the pauses and the end of the process.
func observe(event string) {
	if event == "fail" || event == "exit" || event == "end" || event == "gone" {
		tellGoroutines()
	}
	switch event {
	case "pause", "gone":
	case "print", "runtime", "fail", "crashed", "exit":
		event = "running"
	default:
		return
	}
	if records {
		record(event, nil)
	}
}

func beginNote(kind string) {
	id, _, isPanicking := runtime.LabsGoroutine()
	beginNoteOf(id, label(), isPanicking, kind)
}

func beginNoteOf(id uint64, label uintptr, isPanicking bool, kind string) {
	note.cut(0)
	note.text(kind)
	note.number(id)
	note.number(uint64(label))
	if isPanicking {
		note.number(1)
	} else {
		note.number(0)
	}
}

func sendNote() {
	note.send("note")
	if notesSent++; records {
		setLabel(notesSent)
	}
	if records && (notesSent == notesMax || hasTooManyServers) {
		records = false
		beginNote("too many")
		note.send("note")
	}
}
