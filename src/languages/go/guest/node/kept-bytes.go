package node

import "runtime"

// KeptBytes measures the memory that the program can still reach, without the buffers for events and effects.
func KeptBytes() int {
	// The contents of a pool are free after the second time.
	runtime.GC()
	runtime.GC()
	var memory runtime.MemStats
	runtime.ReadMemStats(&memory)
	return int(memory.HeapAlloc) - cap(in) - cap(current.out)
}
