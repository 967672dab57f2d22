//go:build !go1.25

package node

// Older versions of Go have no testing/synctest.
func isInBubble() bool { return false }

func outsideBubble(f func()) { f() }
