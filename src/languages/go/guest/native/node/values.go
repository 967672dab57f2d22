package node

import (
	"reflect"
	"runtime"
	"unsafe"
)

// detail says how much of a value a note has. Without room, a struct, a list or a map has no parts, and a text only its ends.
type detail struct {
	purpose     purpose
	room, depth int
}

type purpose int

const (
	// All that gob would send. The room is one more than the levels of fields that are not exported.
	forMessage purpose = iota
	// The numbers and words of a struct, and of the structs of its package within it. The room counts their levels.
	forOutline
	// What a line of text can show. The room counts values.
	forDisplay
)

var (
	identity  = detail{purpose: forMessage}
	exported  = detail{purpose: forMessage, room: 1}
	allFields = detail{purpose: forMessage, room: 2}
	outline   = detail{purpose: forOutline, room: 3}
	display   = detail{purpose: forDisplay, room: 20000}
)

const (
	// The system stack is small.
	depthMax = 32
	// READ_MAX.stringChars and READING_ITEMS in src/harness/nodes/variables.
	shownChars = 120
	shownItems = 54
)

var (
	// By depth: the value that is being written.
	openValues [depthMax]struct{ typ, at uintptr }
	// The beginning of the names of an outline's types.
	outlinePackage string
)

// writeWhole adds a value to the note. It must run on the system stack.
func writeWhole(v goValue, d detail) {
	start := note.length
	if write(v, d); note.isFull {
		note.cut(start)
		note.number(unreadValue)
	}
}

// writeHead begins a value of any kind. The number is an address or a length.
func writeHead(v goValue, number uintptr, bytes string, parts int) {
	note.number(numberOf(v.goType))
	note.number(uint64(number))
	note.text(bytes)
	note.number(uint64(parts))
}

func write(v goValue, d detail) {
	if v.goType == nil || note.isFull {
		note.number(nilValue)
		return
	}
	if d.depth == depthMax {
		note.isFull = d.purpose == forMessage
		note.number(unreadValue)
		return
	}
	openValues[d.depth].typ = uintptr(unsafe.Pointer(v.goType))
	openValues[d.depth].at = uintptr(v.at)
	d.depth++
	switch v.kind() {
	case reflect.Ptr, reflect.Interface:
		writeHead(v, uintptr(v.address()), "", 1)
		write(v.content(), d)
	case reflect.Struct:
		writeStruct(v, d)
	case reflect.String:
		writeText(v, d)
	case reflect.Slice:
		if v.element.kind() == reflect.Uint8 {
			writeText(v, d)
		} else {
			writeList(v, *(*goList)(v.at), d)
		}
	case reflect.Array:
		writeList(v, goList{v.at, len(v.fields)}, d)
	case reflect.Map:
		writeMap(v, d)
	case reflect.Chan:
		var state [2]uint32
		if channel := (*goChannel)(v.address()); channel != nil && d.purpose == forDisplay {
			state = [2]uint32{uint32(channel.queued), channel.closed}
		}
		writeHead(v, uintptr(v.address()), view(unsafe.Pointer(&state), len(state)*4), 0)
	case reflect.Func, reflect.UnsafePointer:
		writeHead(v, uintptr(v.address()), "", 0)
	default:
		writeHead(v, 0, view(v.at, int(v.size)), 0)
	}
}

// among returns the detail for each of several parts.
func (d detail) among(parts int) detail {
	if d.purpose == forDisplay && parts > 0 {
		d.room /= parts
	}
	return d
}

func writeText(v goValue, d detail) {
	text := *(*string)(v.at)
	sent := text
	var ends [shownChars]byte
	if len(text) > shownChars && (d.purpose != forMessage || d.room == 0) {
		copy(ends[:], text)
		copy(ends[shownChars/2:], text[len(text)-shownChars/2:])
		sent = view(unsafe.Pointer(&ends), shownChars)
	}
	writeHead(v, uintptr(len(text)), sent, 0)
}

func writeList(v goValue, list goList, d detail) {
	count := list.length
	if d.room == 0 || d.purpose == forOutline && d.depth > 1 {
		count = 0
	} else if d.purpose == forDisplay && count > shownItems {
		count = shownItems
	}
	writeHead(v, uintptr(list.length), "", count)
	for i := list.length - count; i < list.length && !note.isFull; i++ {
		write(goValue{at: list.first}.part(v.element, uintptr(i)*v.element.size), d.among(count))
	}
}

func writeStruct(v goValue, d detail) {
	if d.purpose == forDisplay && writeOfLibrary(v, d) {
		return
	}
	if d.room == 0 || d.purpose == forOutline && !isInOutline(v, d) || d.purpose == forDisplay && isWithinItself(d) {
		writeHead(v, 0, "", 0)
		return
	}
	writeHead(v, 0, "", len(v.fields))
	for _, field := range v.fields {
		inner := d.among(len(v.fields))
		if d.purpose == forOutline || d.purpose == forMessage && (d.room > 1 || !field.isExported()) {
			inner.room--
		}
		write(v.part(field.typ, field.offset), inner)
	}
}

func isInOutline(v goValue, d detail) bool {
	if d.room < outline.room {
		return v.isNamed(outlinePackage) || v.isNamed("atomic.")
	}
	outlinePackage = v.name()
	for i := 0; i < len(outlinePackage); i++ {
		if outlinePackage[i] == '.' {
			outlinePackage = outlinePackage[:i+1]
		}
	}
	return true
}

func isWithinItself(d detail) bool {
	for _, outer := range openValues[:d.depth-1] {
		if outer == openValues[d.depth-1] {
			return true
		}
	}
	return false
}

// writeOfLibrary writes a struct of Go's library whose fields would say little, and returns false for any other.
func writeOfLibrary(v goValue, d detail) bool {
	switch {
	case v.name() == "time.Time" && v.size >= 16:
		words := sinceStart(*(*[2]int64)(v.at))
		writeHead(v, 0, view(unsafe.Pointer(&words), 16), 0)
	case v.isNamed("atomic.Pointer[") && len(v.fields) > 0 && v.fields[0].typ.kind() == reflect.Array:
		// Its first field has the type [0]*T.
		write(goValue{v.fields[0].typ.element, v.at}, d)
	default:
		return false
	}
	return true
}

// sinceStart turns the words of a time into those of one whose monotonic clock began with the run.
func sinceStart(words [2]int64) [2]int64 {
	const isMonotonic, secondsFromYear1, secondsFrom1885 = -1 << 63, 62135596800, 2682288000
	if words == [2]int64{} {
		return words
	}
	seconds := words[1] - secondsFromYear1
	if words[0]&isMonotonic != 0 {
		seconds = words[0]&^isMonotonic>>30 - secondsFrom1885
	}
	return [2]int64{isMonotonic, seconds*1e9 + words[0]&(1<<30-1) - runtime.LabsStartNs()}
}

// writeMap writes keys and elements in turn. The layout of maps differs between versions, so reflect walks them. That
// allocates, but only at the end of a process, or for an added print.
func writeMap(v goValue, d detail) {
	if v.address() == nil {
		writeHead(v, 0, "nil", 0)
		return
	}
	length := *(*int)(v.address())
	if d.purpose != forDisplay || d.room == 0 || !runtime.LabsMayWalkMaps() {
		writeHead(v, uintptr(length), "", 0)
		return
	}
	count := length
	if count > shownItems {
		count = shownItems
	}
	writeHead(v, uintptr(length), "", 2*count)
	entries := reflect.ValueOf(*(*interface{})(unsafe.Pointer(&goInterface{v.goType, v.address()}))).MapRange()
	for i := 0; i < count && entries.Next(); i++ {
		key, element := entries.Key().Interface(), entries.Value().Interface()
		write(valueIn(&key), d.among(2*count))
		write(valueIn(&element), d.among(2*count))
	}
}
