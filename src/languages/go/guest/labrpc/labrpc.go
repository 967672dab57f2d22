// Package labrpc has the course's interface; its network is the simulator's.
package labrpc

import (
	"fmt"
	"reflect"
	"strings"
	"time"

	"MODULE/labgob"
	"MODULE/labsnode"
)

// ClientEnd is one end of a connection to another node.
type ClientEnd struct {
	from *node.Node
	to   int
	// A server in the same node; nil: it is in another one.
	local *node.Program
}

// MakeEnd connects a node with another one.
func MakeEnd(from *node.Node, to int) *ClientEnd { return &ClientEnd{from: from, to: to} }

// MakeLocalEnd connects a server with another one in the same node, which may still have to start.
func MakeLocalEnd(to *node.Program) *ClientEnd { return &ClientEnd{local: to} }

// MakeEnds connects a node with several others.
func MakeEnds(from *node.Node, to []int) []*ClientEnd {
	ends := make([]*ClientEnd, len(to))
	for i, id := range to {
		ends[i] = MakeEnd(from, id)
	}
	return ends
}

// Call sends an RPC and waits for the reply; false: there is none. Some students have given it more parameters, for
// their logs.
func (e *ClientEnd) Call(svcMeth string, args interface{}, reply interface{}, more ...interface{}) bool {
	if len(more) > 0 {
		node.ReliesOnChange("labrpc", "Call has more than three arguments", 1)
	}
	json := encodeRequest(svcMeth, args, reply)
	node.LookAtVariables()
	value, ok := e.send(svcMeth, json)
	if ok {
		labgob.RequireExported(reflect.ValueOf(reply))
		Decode(value, reply)
	}
	return ok
}

func (e *ClientEnd) send(svcMeth, args string) (string, bool) {
	if e.local == nil {
		return e.from.Send(e.to, svcMeth, args)
	}
	time.Sleep(time.Millisecond)
	if e.local.RPC == nil {
		return "", false
	}
	node.AfterConstructors()
	return e.local.RPC(svcMeth, args), true
}

// Server is a collection of services that share an address.
type Server struct{ services map[string]*Service }

func MakeServer() *Server { return &Server{map[string]*Service{}} }

func (rs *Server) AddService(svc *Service) { rs.services[svc.name] = svc }

// Serve makes the methods of the given objects callable by other nodes.
func Serve(receivers ...interface{}) func(svcMeth, args string) string {
	rs := MakeServer()
	for _, receiver := range receivers {
		node.Watch("", receiver)
		rs.AddService(MakeService(receiver))
	}
	return rs.dispatch
}

// Unserved are the objects that get RPCs here, but not from the course's tester.
var Unserved []interface{}

// dispatch calls the method that a request names, and returns its reply.
func (rs *Server) dispatch(svcMeth, args string) string {
	dot := strings.LastIndex(svcMeth, ".")
	if dot < 0 {
		panic(fmt.Sprintf("labrpc: Call(%q, …): the first argument names a service and a method, as in \"Raft.RequestVote\"", svcMeth))
	}
	svc, ok := rs.services[svcMeth[:dot]]
	if !ok {
		panic(fmt.Sprintf("labrpc: Call(%q, …): this server has no service %s", svcMeth, svcMeth[:dot]))
	}
	for _, each := range Unserved {
		if each == svc.rcvr.Interface() {
			node.ReliesOnChange("tester", "RPCs go to the further service "+svc.name, -1)
		}
	}
	return svc.dispatch(svcMeth[dot+1:], args)
}

// Service is an object with methods that can be called via RPC.
type Service struct {
	name    string
	rcvr    reflect.Value
	methods map[string]reflect.Method
}

func MakeService(rcvr interface{}) *Service {
	svc := &Service{rcvr: reflect.ValueOf(rcvr), methods: map[string]reflect.Method{}}
	svc.name = reflect.Indirect(svc.rcvr).Type().Name()
	typ := svc.rcvr.Type()
	for m := 0; m < typ.NumMethod(); m++ {
		method := typ.Method(m)
		if isHandler(method) {
			svc.methods[method.Name] = method
		}
	}
	return svc
}

func isHandler(method reflect.Method) bool {
	return method.Type.NumIn() == 3 && method.Type.In(2).Kind() == reflect.Ptr && method.Type.NumOut() == 0
}

func (svc *Service) dispatch(name string, request string) string {
	method, ok := svc.methods[name]
	if !ok {
		panic(fmt.Sprintf("labrpc: Call(\"%[1]s.%[2]s\", …): %[1]s has no RPC method %[2]s: it needs a capital letter, two parameters, the second one a pointer, and no result", svc.name, name))
	}
	var args reflect.Value
	if method.Type.In(1).Kind() == reflect.Interface {
		args = namedArguments(request)
	} else {
		args = Arguments(method, request)
	}
	// The course's labrpc decodes into a new variable. If that is a pointer, it is still nil, and has no fields to look at.
	if args.Kind() != reflect.Ptr {
		labgob.RequireExported(args.Addr())
	}
	reply := reflect.New(method.Type.In(2).Elem())
	method.Func.Call([]reflect.Value{svc.rcvr, args, reply})
	node.LookAtVariables()
	return JSON(reply.Interface())
}

// Arguments makes what an RPC method gets from a request.
func Arguments(method reflect.Method, request string) reflect.Value {
	t := method.Type.In(1)
	if t.Kind() == reflect.Ptr {
		args := reflect.New(t.Elem())
		Decode(request, args.Interface())
		return args
	}
	args := reflect.New(t)
	Decode(request, args.Interface())
	return args.Elem()
}
