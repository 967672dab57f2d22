package node

import (
	"reflect"
	"runtime"
	"unsafe"
)

// Only new parts of a value are sent: each part has a number, and a compound lists the numbers of its parts.

const itemsMax, partsMax, probesMax = 20000, 200000, 8

var (
	valueBytes [4 << 20]byte
	// The changes since the last note.
	changes = message{bytes: valueBytes[:]}
	// False with the race detector.
	walksMaps = runtime.LabsMayWalkMaps()
	// By hash. A part that has lost its slot is sent again.
	sentParts [1 << 19]struct{ hash, number uint64 }
	partCount uint64
	// The parts of the compounds that are being walked.
	openParts            [partsMax + 2*depthMax*itemsMax]uint64
	openCount, partsLeft int
	openPointers         [depthMax]unsafe.Pointer
	// The beginnings of the names of structs that lead out of the student's state (HIDDEN in go-values.ts).
	foreignTypes = [...]string{"sync.", "labrpc.", "labgob.", "tester.", "kvtest.", "raft.Persister", "gob.", "rand.", "log.", "slog.",
		"os.", "net.", "http.", "rpc.Client", "rpc.Server", "bufio.", "json.", "context.", "testing.", "time.",
		"list.Element", "zap.", "logrus.", "deadlock."}
)

func numberOfPart(v goValue, depth int) uint64 {
	if v.goType == nil {
		return nilValue
	}
	if partsLeft--; partsLeft < 0 || depth == depthMax-8 || note.length > len(valueBytes)/2 {
		return unreadValue
	}
	first := openCount
	length, isCompound := addParts(v, depth+1)
	return closePart(v, length, isCompound, first)
}

// closePart numbers a value whose own parts are the open ones from the given position on.
func closePart(v goValue, length uintptr, isCompound bool, first int) uint64 {
	start := note.length
	if isCompound {
		writeHead(v, length, "", 0)
	} else {
		write(v, detail{purpose: forDisplay})
	}
	note.number(uint64(openCount - first))
	for _, part := range openParts[first:openCount] {
		note.number(part)
	}
	openCount = first
	hash := hashOf(note.bytes[start:note.length])
	slot := &sentParts[(hash^hash>>32)%uint64(len(sentParts))]
	for i := uint64(1); i < probesMax && slot.number != 0 && slot.hash != hash; i++ {
		slot = &sentParts[((hash^hash>>32)+i)%uint64(len(sentParts))]
	}
	if slot.hash == hash {
		note.cut(start)
	} else {
		slot.hash, slot.number = hash, firstType+partCount
		partCount++
	}
	return slot.number
}

func addPart(v goValue, depth int) { addNumber(numberOfPart(v, depth)) }

func addNumber(number uint64) {
	openParts[openCount] = number
	openCount++
}

// addParts returns false for a value that is sent without its parts.
func addParts(v goValue, depth int) (length uintptr, isCompound bool) {
	openPointers[depth] = nil
	switch kind := v.kind(); {
	case kind == reflect.Ptr || kind == reflect.Interface:
		if kind == reflect.Ptr {
			for _, outer := range openPointers[:depth] {
				if outer == v.address() && outer != nil {
					return 0, false
				}
			}
			if openPointers[depth] = v.address(); rootOf(v) != nil {
				return 0, false
			}
		}
		addPart(v.content(), depth)
	case kind == reflect.Struct && !isForeign(v.goType):
		for _, field := range v.fields {
			addPart(v.part(field.typ, field.offset), depth)
		}
	case kind == reflect.Array || kind == reflect.Slice && v.element.kind() != reflect.Uint8:
		list := goList{v.at, len(v.fields)}
		if kind == reflect.Slice {
			list = *(*goList)(v.at)
		}
		for i := 0; i < list.length && list.length <= itemsMax; i++ {
			addPart(goValue{at: list.first}.part(v.element, uintptr(i)*v.element.size), depth)
		}
		return uintptr(list.length), true
	case kind == reflect.Map && v.address() != nil && walksMaps:
		whole := reflect.ValueOf(*(*interface{})(unsafe.Pointer(&goInterface{v.goType, v.address()})))
		for entries := whole.MapRange(); whole.Len() <= itemsMax && entries.Next(); {
			key, element := entries.Key().Interface(), entries.Value().Interface()
			addPart(valueIn(&key), depth)
			addPart(valueIn(&element), depth)
		}
		return uintptr(whole.Len()), true
	default:
		return 0, false
	}
	return 0, true
}

const (
	neverSeen = iota
	ofStudent
	ofOthers
)

// By the number of a struct's type.
var typeOwners [firstType + len(toldTypes)]uint8

func isForeign(t *goType) bool {
	owner := &typeOwners[numberOf(t)]
	if *owner == neverSeen {
		*owner = ofStudent
		for _, prefix := range foreignTypes {
			if t.isNamed(prefix) {
				*owner = ofOthers
			}
		}
		// The tester of rsm is in the student's package, and leads to all servers.
		for _, field := range t.fields {
			if field.typ.isNamed("*testing.") || field.typ.name() == "*tester.Config" {
				*owner = ofOthers
			}
		}
	}
	return *owner == ofOthers
}
