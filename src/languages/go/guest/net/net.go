// Package net carries the RPCs of MapReduce over the simulated network. It also has the five calls that the hand-out makes
// of net, net/http and net/rpc, and a solution that makes no others imports it under all three names
// (src/languages/go/build/network-use.ts). Any other solution gets Go's packages, and src/languages/go/guest/real-net.
package net

import (
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"reflect"
	"strconv"
	"strings"
	"syscall"

	"MODULE/labrpc"
	"MODULE/labsfiles"
	"MODULE/labsnode"
)

var (
	self, _     = node.First()
	coordinator int
	// The address at which this worker has reached the coordinator.
	usual  string
	isGone bool
	// A connection has been refused since the coordinator's last answer.
	wasRefused bool
)

// connect is the request with which a worker finds out whether the coordinator still listens.
const connect = "CONNECT"

// IsGone tells whether a call has got no answer: the coordinator has gone, as far as this process can know.
var IsGone = func() bool { return isGone }

// Connect says which process is the coordinator.
func Connect(to int) { coordinator = to }

// listener is a socket at which nothing arrives: the simulator delivers to Answer.
type listener struct{}

// Listen makes the file of a socket. The machine remembers which process listens there.
func Listen(network, address string) (listener, error) {
	node.Listens()
	_, err := files.Call("bind", fileOf(address))
	if err == syscall.EEXIST {
		err = syscall.EADDRINUSE
	}
	if err != nil {
		err = fmt.Errorf("listen %s %s: %w", network, address, os.NewSyscallError("bind", err))
	}
	return listener{}, err
}

// fileOf gives an abstract socket, which is in no folder, a file that every process finds.
func fileOf(address string) string {
	if strings.HasPrefix(address, "@") {
		return "/dev/" + address
	}
	return address
}

// Serve is http.Serve, which never returns.
func Serve(listener, interface{}) error { node.Listens(); select {} }

func HandleHTTP() {}

// Replies and errors of a method begin with texts of equal length.
const (
	replyHead = `{"reply":`
	errorHead = `{"error":`
)

// Answer calls the method that a request names.
func Answer(name, args string) string {
	reply := answer(name, args)
	files.Flush()
	return reply
}

func answer(name, args string) string {
	if name == connect {
		return replyHead + "null}"
	}
	receiver, method, failure := findMethod(name)
	if failure != "" {
		return failed(failure)
	}
	files.Forget()
	given, reply := reflect.Value{}, reflect.New(method.Type.In(2).Elem())
	if err := labrpc.Refused(func() { given = labrpc.Arguments(method, args) }); err != nil {
		return failed(err.Error())
	}
	switch content := reply.Elem(); content.Kind() {
	case reflect.Map:
		content.Set(reflect.MakeMap(content.Type()))
	case reflect.Slice:
		content.Set(reflect.MakeSlice(content.Type(), 0, 0))
	}
	results := method.Func.Call([]reflect.Value{receiver, given, reply})
	if err, _ := results[0].Interface().(error); err != nil {
		return failed(err.Error())
	}
	json := ""
	if err := labrpc.Refused(func() { json = labrpc.JSON(reply.Interface()) }); err != nil {
		log.Println("rpc: gob error encoding body:", err)
		return failed(io.ErrUnexpectedEOF.Error())
	}
	return replyHead + json + "}"
}

func failed(text string) string { return errorHead + string(node.AppendPacked(nil, text)) + "}" }

// ServerError is an error that the other process's method has returned.
type ServerError string

func (e ServerError) Error() string { return string(e) }

// Client is a connection to another process.
type Client struct {
	to       int
	isClosed bool
}

var ErrShutdown = errors.New("connection is shut down")

func DialHTTP(network, address string) (*Client, error) {
	to, err := listenerAt(address)
	if err == nil && to == coordinator && isRefused() {
		err = syscall.ECONNREFUSED
	}
	if err != nil {
		return nil, fmt.Errorf("dial %s %s: %w", network, address, os.NewSyscallError("connect", err))
	}
	return &Client{to: to}, nil
}

func listenerAt(address string) (int, error) {
	if address == usual && usual != "" {
		return coordinator, nil
	}
	id, err := files.Call("connect", fileOf(address))
	if err != nil {
		// A coordinator may remove its socket when the job is done.
		isGone = isGone || usual == "" && self.ID() != coordinator
		return 0, err
	}
	to, err := strconv.Atoi(id)
	if err != nil {
		return 0, syscall.ECONNREFUSED
	}
	if to == coordinator {
		usual, isGone = address, false
	}
	return to, nil
}

// isRefused tells whether a worker cannot connect. The first attempt after a call without an answer fails, and most
// workers end then. A worker that tries again gets through if only a message was lost.
func isRefused() bool {
	if wasRefused {
		_, ok := self.Send(coordinator, connect, "null")
		isGone = !ok
	}
	wasRefused = isGone
	return isGone
}

func (c *Client) Close() error {
	if c.isClosed {
		return ErrShutdown
	}
	c.isClosed = true
	return nil
}

// Call is a call that is under way, or over.
type Call struct {
	ServiceMethod string
	Args, Reply   interface{}
	Error         error
	Done          chan *Call
}

// Go calls without waiting. When the call is over, done gets it.
func (c *Client) Go(method string, args interface{}, reply interface{}, done chan *Call) *Call {
	if done == nil {
		done = make(chan *Call, 10)
	} else if cap(done) == 0 {
		log.Panic("rpc: done channel is unbuffered")
	}
	call := &Call{ServiceMethod: method, Args: args, Reply: reply, Done: done}
	// net/rpc has sent the request when Go returns, so a later Close does not stop it.
	sender := *c
	go func() {
		call.Error = sender.Call(method, args, reply)
		done <- call
	}()
	return call
}

func (c *Client) Call(method string, args interface{}, reply interface{}) error {
	if c.isClosed {
		return ErrShutdown
	}
	json, err := requestOf(args)
	if err != nil {
		return err
	}
	value, ok := self.Send(c.to, method, json)
	return readReply(c.to, value, ok, reply)
}

// requestOf encodes the arguments of a call. Its receiver shall find the files as this process has left them.
func requestOf(args interface{}) (json string, err error) {
	files.Flush()
	err = labrpc.Refused(func() { json = labrpc.JSON(args) })
	return json, err
}

func readReply(from int, value string, ok bool, reply interface{}) error {
	files.Forget()
	if !ok {
		isGone = isGone || from == coordinator
		return io.ErrUnexpectedEOF
	}
	content := value[len(replyHead) : len(value)-1]
	if strings.HasPrefix(value, errorHead) {
		if text := node.Unpacked(content); text != io.ErrUnexpectedEOF.Error() {
			return ServerError(text)
		}
		return io.ErrUnexpectedEOF
	}
	if err := labrpc.Refused(func() { labrpc.Decode(content, reply) }); err != nil {
		return errors.New("reading body " + err.Error())
	}
	return nil
}
