// Joins the package net in a MapReduce that has Go's own net, net/http and net/rpc, over the machine's sockets. Only the
// calls of net/rpc between two processes take the simulated network, where faults hit them and explanations show them
// (src/languages/go/release/patches/rpc.ts).
package net

import (
	gonet "net"
	"net/rpc"
	"os"
	"reflect"
	"strconv"
	"strings"
	"syscall"

	"MODULE/labsfiles"
	"MODULE/labsnode"
	_ "MODULE/labssockets"
)

// The servers that clients have reached. A call of any but the first has `#` and the number behind its method.
var servers []*rpc.Server

func init() {
	node.BeforeSending = files.Flush
	rpc.LabsRegistered = func(receiver interface{}) { node.Watch("", receiver) }
	rpc.LabsLocate, rpc.LabsSend, findMethod = locate, send, methodOfServer
	IsGone = func() bool {
		_, runs := (<-node.Ask("runs", coordinator, "")).Data()
		return isGone || !runs
	}
	dial := gonet.LabsDial
	gonet.LabsDial = func(network, address string) (gonet.LabsConn, error) {
		if isRefused() {
			refusal := os.NewSyscallError("connect", syscall.ECONNREFUSED)
			return nil, &gonet.OpError{Op: "dial", Net: network, Addr: &gonet.UnixAddr{Name: address}, Err: refusal}
		}
		return dial(network, address)
	}
}

// locate returns the place of a server: its node, and the ending of its methods.
func locate(server *rpc.Server) string {
	node.Listens()
	number := 0
	for number < len(servers) && servers[number] != server {
		number++
	}
	if number == len(servers) {
		servers = append(servers, server)
	}
	if number == 0 {
		return strconv.Itoa(self.ID())
	}
	return strconv.Itoa(self.ID()) + " #" + strconv.Itoa(number)
}

func methodOfServer(name string) (reflect.Value, reflect.Method, string) {
	name, ending, _ := strings.Cut(name, "#")
	number, _ := strconv.Atoi(ending)
	return servers[number].LabsMethod(name)
}

// send returns false for a call that stays on its connection. take returns false if the call has failed meanwhile.
func send(place string, call *rpc.Call, take func() bool, done func()) bool {
	id, ending, _ := strings.Cut(place, " ")
	to, err := strconv.Atoi(id)
	if err != nil || to == self.ID() {
		return false
	}
	json, err := requestOf(call.Args)
	if err != nil {
		return false
	}
	wait := self.Post(to, call.ServiceMethod+ending, json)
	go func() {
		value, ok := wait()
		if !take() {
			return
		}
		call.Error = readReply(to, value, ok, call.Reply)
		if text, isOfServer := call.Error.(ServerError); isOfServer {
			call.Error = rpc.ServerError(text)
		}
		done()
	}()
	return true
}
