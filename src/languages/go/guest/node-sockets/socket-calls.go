// Joins the package node in a lab's program that has sockets. It gives src/languages/go/guest/sockets the calls that
// src/languages/go/guest/system gives it under `labs go test`. They lead to src/languages/go/wasm/socket-device.ts.
package node

import (
	"encoding/base64"
	"strconv"
)

// Result is what the machine answers to a system call.
type Result = outcome

// Data returns the result's text, and whether the call has succeeded.
func (r outcome) Data() (string, bool) {
	data, _ := base64.StdEncoding.DecodeString(r.value[1 : len(r.value)-1])
	return string(data), r.ok
}

// BeforeSending comes before anything that another process may notice. It may block.
var BeforeSending = func() {}

// Ask makes a system call, and returns the channel on which its result arrives.
func Ask(operation string, handle int, data string) <-chan Result {
	id, results := askDevice()
	socketCall(id, operation, handle, []byte(data))
	return results
}

// Tell makes a system call without a result.
func Tell(operation string, handle int, data []byte) {
	BeforeSending()
	socketCall(0, operation, handle, data)
}

func socketCall(id int, operation string, handle int, data []byte) {
	requestWith(id, "socket."+operation, "["+strconv.Itoa(handle)+`,"`+base64.StdEncoding.EncodeToString(data)+`"]`)
}

// NewSignal returns a channel with room for one signal.
func NewSignal() chan struct{} { return make(chan struct{}, 1) }

// Post is Send in two halves, so that another goroutine can wait for the reply.
func (n *Node) Post(to int, method, args string) (wait func() (string, bool)) {
	signalRequest(to, args)
	id, answers := ask()
	n.effect('S').number(to, '\t').number(id, '\t').text(method, '\t').text(args, '\n')
	return func() (string, bool) {
		signal(mute)
		reply := <-answers
		signal(unmute)
		if reply.ok {
			signal(fromNetwork)
		}
		return reply.value, reply.ok
	}
}
