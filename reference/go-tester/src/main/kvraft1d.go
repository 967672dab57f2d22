// The process of one server in the tests of the key/value service.
package main

import (
	"6.824/kvraft1"
	"6.824/labrpc"
	"6.824/tester1"
)

func main() {
	tester.RunServer(func(peers []*labrpc.ClientEnd, me int, persister *tester.Persister) []any {
		return kvraft.StartKVServer(peers, tester.GRP0, me, persister, tester.MaxRaftState)
	})
}
