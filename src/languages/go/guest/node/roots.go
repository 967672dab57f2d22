package node

import "unsafe"

// The host shows a node's variables by reading the program's memory (src/languages/go/wasm/variables). It begins at these
// roots. Noting one takes no memory, which would move the next collection of garbage.

type root struct {
	// A pointer or a map.
	value interface{}
	// Empty: the host names it after its type.
	name string
	// The id of its node plus one; 0: it belongs to the whole program.
	owner int64
}

type rootTable struct {
	// The host learns from this pointer where the names of types are.
	self  interface{}
	count int64
	// A ring: a program makes any number of clerks, and is copied after each.
	roots [64]root
}

var table rootTable

func openRoots() int64 {
	table.self = &table
	return int64(uintptr(unsafe.Pointer(&table)))
}

// Watch lets the host show what a pointer or a map holds.
func Watch(name string, value interface{}) { watch(root{value, name, 0}) }

// Watch is the same for a value of one node in a program with several.
func (n *Node) Watch(value interface{}) { watch(root{value, "", int64(n.id) + 1}) }

func watch(r root) {
	table.roots[table.count%int64(len(table.roots))] = r
	table.count++
}

// The two words of an interface.
type words struct {
	// The low five bits of the last byte are the kind of the type.
	kind *[24]byte
	data uintptr
}

const kindMap, kindPointer = 21, 22

//go:linkname inHeap runtime.inheap
func inHeap(address uintptr) bool

// WatchLocal is Watch for a local variable or its address (src/languages/go/guest/prepare/roots.go). The compiler must not see that
// the value is kept, or it would move the variable to the heap. A value that is not there anyway is ignored.
//
//go:noinline
func WatchLocal(name string, value interface{}) {
	given := (*words)(unsafe.Pointer(&value))
	if given.kind == nil || !inHeap(given.data) {
		return
	}
	if kind := given.kind[23] & 31; kind != kindMap && kind != kindPointer {
		return
	}
	for i := range table.roots {
		if (*words)(unsafe.Pointer(&table.roots[i].value)).data == given.data {
			return
		}
	}
	var hidden interface{}
	*(*[2]uintptr)(unsafe.Pointer(&hidden)) = *(*[2]uintptr)(unsafe.Pointer(given))
	Watch(name, hidden)
}
