package node

import (
	"reflect"
	"runtime"
	"unsafe"
)

// Package reflect would allocate, and the race detector would see what it reads. So these structs mirror Go's
// internal/abi/type.go, as src/languages/go/release/layouts/go-types.ts does.

type goType struct {
	size  uintptr
	_     [12]byte
	flags uint8
	_     [2]byte
	kinds uint8
	_     [24]byte
	// Of an array, a channel, a pointer or a slice.
	element *goType
	// The fields of a struct, or the methods of an interface. An array has its length here, too.
	fields []goField
}

type goField struct {
	// A byte of flags, a length of seven bits in each byte, and the text.
	tag    *[1 << 15]byte
	typ    *goType
	offset uintptr
}

type goInterface struct {
	typ  *goType
	data unsafe.Pointer
}

// goList is a string, or the beginning of a slice.
type goList struct {
	first  unsafe.Pointer
	length int
}

type goChannel struct {
	queued int
	_      [20]byte
	closed uint32
}

// goValue is a value in the program's memory. Its type is nil for an interface that is nil.
type goValue struct {
	*goType
	at unsafe.Pointer
}

func (t *goType) kind() reflect.Kind {
	if t == nil {
		return reflect.Invalid
	}
	return reflect.Kind(t.kinds & 31)
}

func (t *goType) name() string { return runtime.LabsTypeName(unsafe.Pointer(t)) }

func (t *goType) isNamed(prefix string) bool {
	name := t.name()
	return len(name) >= len(prefix) && name[:len(prefix)] == prefix
}

func (f goField) isExported() bool { return f.tag[0]&1 != 0 }

func (f goField) name() string {
	if f.tag[1] < 128 {
		return view(unsafe.Pointer(&f.tag[2]), int(f.tag[1]))
	}
	return view(unsafe.Pointer(&f.tag[3]), int(f.tag[1]&127)+int(f.tag[2])<<7)
}

func view(first unsafe.Pointer, length int) string {
	return *(*string)(unsafe.Pointer(&goList{first, length}))
}

// valueIn hides from the compiler that a value is read, so that nothing moves to the heap for a note.
func valueIn(value *interface{}) goValue {
	address := uintptr(unsafe.Pointer(value))
	words := *(**goInterface)(unsafe.Pointer(&address))
	return words.as(words.typ)
}

func (i *goInterface) as(t *goType) goValue {
	const isDirect = 32
	if t != nil && t.flags&isDirect != 0 {
		return goValue{t, unsafe.Pointer(&i.data)}
	}
	return goValue{t, i.data}
}

func (v goValue) address() unsafe.Pointer { return *(*unsafe.Pointer)(v.at) }

func (v goValue) part(t *goType, offset uintptr) goValue {
	return goValue{t, unsafe.Pointer(uintptr(v.at) + offset)}
}

// content returns the value behind a pointer or in an interface.
func (v goValue) content() goValue {
	switch words := (*goInterface)(v.at); {
	case v.address() == nil:
		return goValue{}
	case v.kind() == reflect.Ptr:
		return goValue{v.element, v.address()}
	case len(v.fields) > 0:
		return words.as((*[2]*goType)(v.address())[1])
	default:
		return words.as(words.typ)
	}
}
