package node

import (
	"runtime"
	"strconv"
	"strings"
	"unsafe"
)

// Noting a place must not change the run: it takes no memory, which would move the next collection of garbage. So only
// numbers are noted, and another instance of the program tells the host what they mean.
var (
	frames [16]uintptr
	places [8 * 1024]int64
)

// notePlace notes where the effect comes from that begins at a position of the step's effects.
func notePlace(position int) {
	count := runtime.Callers(3, frames[:])
	at := int(box.placesLen)
	if at+2+count > len(places) {
		return
	}
	places[at], places[at+1] = int64(position), int64(count)
	for i, frame := range frames[:count] {
		places[at+2+i] = int64(frame)
	}
	box.places, box.placesLen = int64(uintptr(unsafe.Pointer(&places[0]))), int64(at+2+count)
}

// describeFrames tells functions and lines of numbers with spaces between them.
func describeFrames(numbers string) []byte {
	pcs := []uintptr{}
	for _, number := range strings.Fields(numbers) {
		pc, _ := strconv.ParseUint(number, 10, 64)
		pcs = append(pcs, uintptr(pc))
	}
	return appendFrames(nil, pcs)
}
