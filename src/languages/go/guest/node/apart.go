package node

import "math/rand"

// Clerks are made together and work apart (src/languages/go/wasm/go-host.ts). One program runs their constructors. When one
// has returned, the host copies the program, and the clerk goes on in the copy. Goroutines of the other clerks are in
// the copy, too: they stop at their next RPC.

func (n *Node) publishMade() {
	box.isMade = 0
	if n.isMade {
		box.isMade = 1
	}
}

// goOnAlone makes this copy of the program that of the current node. The ids that it draws from now on are not those of
// any other copy.
func goOnAlone(seed int64) {
	box.isMaker = 0
	for _, n := range nodes {
		n.isElsewhere = n != current
	}
	rand.LabsFactor = int64(mix(uint64(seed)) | 1)
	runtimeSeed = uint64(seed) + 1
}
