// Package net is what the hand-out's MapReduce uses of net, net/http and net/rpc: the coordinator listens, the workers
// call it. Workers may listen, too, at addresses of their own. Students' files import it under all three names.
package net

import (
	"errors"
	"io"
	"log"
	"os"
	"reflect"
	"strconv"
	"strings"

	"MODULE/labrpc"
	"MODULE/labsfiles"
	"MODULE/labsnode"
)

var (
	self        *node.Node
	coordinator int
	// The address at which this worker calls the coordinator: the first that it dials.
	usual  string
	isGone bool
	// A connection has been refused since the coordinator's last answer.
	wasRefused bool
)

// connect is the request with which a worker finds out whether the coordinator still listens.
const connect = "CONNECT"

// IsGone tells whether a call has got no answer: the coordinator has gone, as far as this process can know.
func IsGone() bool { return isGone }

// Connect says which process this is, and which one is the coordinator.
func Connect(n *node.Node, to int) { self, coordinator = n, to }

func isCoordinator() bool { return self.ID() == coordinator }

// Conn is one end of a connection.
type Conn interface{ Close() error }

// Error is what calls fail with, as net has it.
type Error interface {
	error
	Timeout() bool
	Temporary() bool
}

// Listener is a socket at which nothing arrives: the simulator delivers to Answer.
type Listener interface {
	Accept() (Conn, error)
	Close() error
}

type silentListener struct{}

func (silentListener) Accept() (Conn, error) { select {} }
func (silentListener) Close() error          { return nil }

// Listen makes a worker's socket, as on a Unix machine a file. It says which node listens there.
func Listen(network, address string) (Listener, error) {
	node.Listens()
	if !isCoordinator() {
		if err := os.WriteFile(address, []byte(strconv.Itoa(self.ID())), 0o600); err != nil {
			return nil, err
		}
	}
	return silentListener{}, nil
}

// Serve is http.Serve, which never returns.
func Serve(listener Listener, handler interface{}) error { node.Listens(); select {} }

func HandleHTTP() {}

// Accept is rpc.Accept, which does not return before the listener is closed.
func Accept(listener Listener) { node.Listens(); select {} }

// ServeConn serves a connection as long as it lasts.
func ServeConn(conn Conn) { select {} }

// Server is a program's only one, whatever it is called.
type Server struct{}

const (
	DefaultRPCPath   = "/_goRPC_"
	DefaultDebugPath = "/debug/rpc"
)

var DefaultServer = NewServer()

func NewServer() *Server                            { return &Server{} }
func (*Server) Register(receiver interface{}) error { return Register(receiver) }
func (*Server) RegisterName(name string, receiver interface{}) error {
	return RegisterName(name, receiver)
}
func (*Server) HandleHTTP(path, debugPath string) {}
func (*Server) Accept(listener Listener)          { Accept(listener) }
func (*Server) ServeConn(conn Conn)               { ServeConn(conn) }

// Replies and errors of a method begin with texts of equal length.
const (
	replyHead = `{"reply":`
	errorHead = `{"error":`
)

// Answer calls the method that a request names.
func Answer(name, args string) string {
	if name == connect {
		return replyHead + "null}"
	}
	dot := strings.LastIndexByte(name, '.')
	if dot < 0 {
		return failed("rpc: service/method request ill-formed: " + name)
	}
	service, ok := services[name[:dot]]
	if !ok {
		return failed("rpc: can't find service " + name)
	}
	method, ok := service.methods[name[dot+1:]]
	if !ok {
		return failed("rpc: can't find method " + name)
	}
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
	results := method.Func.Call([]reflect.Value{service.receiver, given, reply})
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

func DialHTTP(network, address string) (*Client, error) { return Dial(network, address) }

func Dial(network, address string) (*Client, error) {
	if usual == "" && !isCoordinator() {
		usual = address
	}
	if address != usual {
		if text, err := os.ReadFile(address); err == nil {
			to, err := strconv.Atoi(string(text))
			return &Client{to: to}, err
		}
	}
	if isCoordinator() || isRefused() {
		return nil, errors.New("dial " + network + " " + address + ": connect: connection refused")
	}
	return &Client{to: coordinator}, nil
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

// NewClient makes a client of a connection from Dial.
func NewClient(conn Conn) *Client { return conn.(*Client) }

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
	files.Flush()
	if c.isClosed {
		return ErrShutdown
	}
	json := ""
	if err := labrpc.Refused(func() { json = labrpc.JSON(args) }); err != nil {
		return err
	}
	value, ok := self.Send(c.to, method, json)
	if !ok {
		isGone = isGone || c.to == coordinator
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
