package node

import "unsafe"

// What prints.go needs of the WebAssembly machine. The host reads the values from the memory
// (src/languages/go/wasm/variables/show-probe.ts), because fmt would draw random numbers to walk a map.

const (
	// A note has the same descriptor, and the length 0.
	readingDescriptor, readingLength = 0, 1
	// LIBRARY_SWITCH.isAside
	asideAt = 1032
)

type reading struct {
	probe, kind int64
	// The host learns from this pointer where the names of types are.
	roots  interface{}
	values []interface{}
	// The host writes its text here.
	line []byte
}

var (
	readingLine [2048]byte
	// Each function saves some state of the simulation before an expression, and restores that state afterwards.
	keepers []func(isBefore bool)
)

//go:linkname writeReading runtime.write
//go:noescape
func writeReading(descriptor uintptr, data unsafe.Pointer, length int32) int32

func tellReading(probe int, kind int64, values ...interface{}) {
	r := reading{int64(probe), kind, &table, values, readingLine[:]}
	writeReading(readingDescriptor, unsafe.Pointer(&r), readingLength)
}

func mayRead() bool { return goroutine() != sampler }

// aside calls a function while clocks stand still, and no goroutine is held.
func aside(f func()) {
	wasHolding := isHolding
	Mute()
	keepState(true)
	isHolding = false
	setSwitch(asideAt, 1)
	f()
	setSwitch(asideAt, 0)
	isHolding = wasHolding
	keepState(false)
	Unmute()
}

// So low an address must be on no stack that grows: the runtime would take it for a broken pointer.
//
//go:nosplit
//go:noinline
func setSwitch(address uintptr, value uint32) { **(**uint32)(unsafe.Pointer(&address)) = value }

func keepState(isBefore bool) {
	for _, keep := range keepers {
		keep(isBefore)
	}
}
