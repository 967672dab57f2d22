// Package tester runs each server in a process of its own, and injects faults.
package tester

import (
	"fmt"
	"math/rand"

	"6.824/labrpc"
)

// Tgid numbers a group of servers.
type Tgid int

const GRP0 = 0

// MaxRaftState is a flag of the course's servers.
var MaxRaftState = -1

// ServerName is the name by which clients reach a server.
func ServerName(gid Tgid, i int) string { return fmt.Sprintf("server-%d-%d", gid, i) }

// Clnt reaches servers by their names.
type Clnt struct{ network *labrpc.Network }

func (c *Clnt) Call(server, method string, args any, reply any) bool {
	return labrpc.MakeEnd(endName(clients, server), c.network).Call(method, args, reply)
}

// TesterClnt is a server's way to the course's tester.
type TesterClnt struct{}

func Randstring(n int) string {
	text := make([]byte, n)
	for i := range text {
		text[i] = byte('a' + rand.Intn(26))
	}
	return string(text)
}
