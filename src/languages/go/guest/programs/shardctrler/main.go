// A server of the shard controller, or the clerks of a test, as nodes of the simulator.
package main

import (
	"MODULE/labsnode"
	"MODULE/shardctrler"
)

func main() { node.Serve(shardctrler.LabsStart) }
