package node

import "unsafe"

// A type assertion may draw from the generator of select, which also runs while the program works aside.

//go:linkname onlyThread runtime.m0
var onlyThread byte

//go:linkname cheapDraw runtime.cheaprand
func cheapDraw() uint32

// The generator's place in the record of the thread differs between versions. One draw shows it.
func init() {
	words := (*[256]uint64)(unsafe.Pointer(&onlyThread))
	before, i := *words, 0
	cheapDraw()
	for i < len(words) && words[i] == before[i] {
		i++
	}
	if i == len(words) {
		return
	}
	state, kept := &words[i], before[i]
	*state = kept
	keepers = append(keepers, func(isBefore bool) {
		if isBefore {
			kept = *state
		} else {
			*state = kept
		}
	})
}
