package node

import (
	"reflect"
	"runtime"
	"unsafe"
)

// message is the text of a report that src/languages/go/native/sent-notes.ts reads. Its memory is static.
type message struct {
	bytes  []byte
	length int
	// Something did not fit.
	isFull bool
}

var (
	noteBytes [4 << 20]byte
	typeBytes [64 << 10]byte
	note      = message{bytes: noteBytes[:]}
	// A hash table of the types that labs has been told.
	toldTypes [1 << 12]*goType
)

// The numbers that stand in place of a type's, and the first of a type.
const (
	nilValue = iota
	unreadValue
	firstType
)

func (m *message) number(n uint64) {
	if m.isFull = m.isFull || m.length+10 > len(m.bytes); m.isFull {
		return
	}
	for ; n >= 128; n >>= 7 {
		m.bytes[m.length] = byte(n) | 128
		m.length++
	}
	m.bytes[m.length] = byte(n)
	m.length++
}

func (m *message) text(text string) {
	m.number(uint64(len(text)))
	if m.isFull = m.isFull || m.length+len(text) > len(m.bytes); !m.isFull {
		m.length += copy(m.bytes[m.length:], text)
	}
}

func (m *message) cut(length int) {
	m.length = length
	m.isFull = false
}

func (m *message) send(kind string) {
	runtime.LabsReport(kind, view(unsafe.Pointer(&m.bytes[0]), m.length))
}

// numberOf tells labs a type at its first use.
func numberOf(t *goType) uint64 {
	for i := range toldTypes {
		slot := (int(uintptr(unsafe.Pointer(t))>>5) + i) % len(toldTypes)
		if toldTypes[slot] == nil {
			toldTypes[slot] = t
			tellType(t, uint64(firstType+slot))
		}
		if toldTypes[slot] == t {
			return uint64(firstType + slot)
		}
	}
	note.isFull = true
	return unreadValue
}

func tellType(t *goType, number uint64) {
	m := message{bytes: typeBytes[:]}
	m.number(number)
	m.number(uint64(t.kind()))
	m.number(uint64(t.size))
	m.text(t.name())
	if t.kind() == reflect.Slice {
		m.number(uint64(t.element.kind()))
	}
	if t.kind() == reflect.Struct {
		for _, field := range t.fields {
			m.text(field.name())
		}
	}
	m.send("type")
}
