// The key/value server on one machine, or the clerks of a test, as nodes of the simulator.
package main

import (
	"MODULE/kvsrv1"
	"MODULE/labsnode"
)

func main() { node.Serve(kvsrv.LabsStart) }
