// A replica of a state machine as a node of the simulator.
package main

import (
	"MODULE/kvraft1/rsm"
	"MODULE/labsnode"
)

func main() { node.Serve(rsm.LabsStart) }
