package node

import _ "unsafe" // go:linkname needs it.

// isInBubble tells whether the goroutine runs under testing/synctest. Work takes no time there, as that package promises.
//
//go:linkname isInBubble internal/synctest.IsInBubble
func isInBubble() bool

//go:linkname outsideBubble runtime.labsOutsideBubble
//go:noescape
func outsideBubble(f func())
