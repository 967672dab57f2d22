package main

import (
	"MODULE/kvsrv1"
	"MODULE/labsnode"
)

// startConfiguration starts the server that keeps the configuration of Lab 5: the one of Lab 2.
func startConfiguration(n *node.Node, config node.Config) node.Program {
	return kvsrv.LabsStart(n, config)
}
