package tester

import (
	"fmt"
	"math/rand"

	"MODULE/labrpc"
	"MODULE/labsnode"
)

// What solutions use of the course's tester since 2025. Its own files start processes and serve sockets.

// Tgid numbers a group of servers.
type Tgid int

const GRP0 = 0

// ServerName is the name by which clients reach a server.
func ServerName(gid Tgid, i int) string { return fmt.Sprintf("server-%d-%d", gid, i) }

// IService is what start functions returned in 2025.
type IService interface{ Kill() }

// MaxRaftState and UseRaftStateMachine are flags of the course's servers.
var (
	MaxRaftState        = -1
	UseRaftStateMachine bool
)

func Randstring(n int) string {
	const letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
	text := make([]byte, n)
	for i := range text {
		text[i] = letters[rand.Intn(len(letters))]
	}
	return string(text)
}

// Clnt reaches servers by their names.
type Clnt struct {
	from  *node.Node
	names map[string]int
}

// LabsClnt makes the client of a node. names: name of a server → node id.
func LabsClnt(from *node.Node, names map[string]int) *Clnt { return &Clnt{from, names} }

// LabsMethod returns the name under which a method is called.
var LabsMethod = func(method string) string { return method }

// Call sends an RPC and waits for the reply; false: there is none.
func (c *Clnt) Call(server, method string, args interface{}, reply interface{}) bool {
	id, ok := c.names[server]
	if !ok {
		panic(fmt.Sprintf("Call(%q, …): there is no server with this name", server))
	}
	return labrpc.MakeEnd(c.from, id).Call(LabsMethod(method), args, reply)
}

// A clerk is connected with all servers. Solutions may say so.

func (c *Clnt) ConnectAll()              {}
func (c *Clnt) ConnectTo(srvs []string)  {}
func (c *Clnt) Disconnect(server string) {}
func (c *Clnt) DisconnectAll()           {}

// TesterClnt is a server's way to the course's tester.
type TesterClnt struct{}

func (tc *TesterClnt) Call(method string, args interface{}, reply interface{}) bool { return false }

// LabsServices calls a student's function that starts a server. It returns the objects whose methods are RPCs. Since
// 2026 some of these functions take a TesterClnt before everything else.
func LabsServices(start interface{}, args ...interface{}) []interface{} {
	list := node.CallFitting(start, append([]interface{}{&TesterClnt{}}, args...)...)[0]
	services := make([]interface{}, list.Len())
	for i := range services {
		services[i] = list.Index(i).Interface()
		node.KillsAtEnd(services[i])
	}
	return services
}
