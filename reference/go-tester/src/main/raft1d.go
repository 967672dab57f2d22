// The process of one server in the tests of Raft.
package main

import (
	"6.824/raft1"
	"6.824/tester1"
)

func main() { tester.RunServer(raft.StartTestServer) }
