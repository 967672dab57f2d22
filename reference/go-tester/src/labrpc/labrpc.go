// Package labrpc carries RPCs between processes, through a network that the tester controls.
package labrpc

import (
	"bytes"
	"log"
	"reflect"
	"strings"

	"6.824/labgob"
)

// Request is an encoded call of a method such as "Raft.AppendEntries".
type Request struct {
	End    any // the name of the end that has sent it
	Method string
	Args   []byte
}

// A Handler answers a request, or passes it on. It returns false if there is no reply.
type Handler interface {
	Handle(Request) (reply []byte, ok bool)
}

// ClientEnd leads from one client or server to one server.
type ClientEnd struct {
	name any
	next Handler
}

func MakeEnd(name any, next Handler) *ClientEnd { return &ClientEnd{name, next} }

// Call sends a request and waits for the reply. If it returns false, the request may still have been served.
func (e *ClientEnd) Call(method string, args any, reply any) bool {
	answer, ok := e.next.Handle(Request{e.name, method, encode(args)})
	if ok {
		decode(answer, reply)
	}
	return ok
}

// Service is an object with methods of the form func(args, *reply).
type Service struct{ receiver reflect.Value }

func MakeService(receiver any) Service { return Service{reflect.ValueOf(receiver)} }

// Server is the services of one process. Requests name a service by its type.
type Server []Service

func (s Server) Handle(request Request) ([]byte, bool) {
	typeName, methodName, _ := strings.Cut(request.Method, ".")
	for _, service := range s {
		method := service.receiver.MethodByName(methodName)
		if service.receiver.Elem().Type().Name() != typeName || !method.IsValid() {
			continue
		}
		args := reflect.New(method.Type().In(0))
		decode(request.Args, args.Interface())
		reply := reflect.New(method.Type().In(1).Elem())
		method.Call([]reflect.Value{args.Elem(), reply})
		return encode(reply.Interface()), true
	}
	panic("labrpc: there is no method " + request.Method)
}

func encode(value any) []byte {
	var b bytes.Buffer
	if err := labgob.NewEncoder(&b).Encode(value); err != nil {
		log.Panicf("labrpc: cannot send a %T: %v", value, err)
	}
	return b.Bytes()
}

func decode(data []byte, value any) {
	if err := labgob.NewDecoder(bytes.NewReader(data)).Decode(value); err != nil {
		log.Panicf("labrpc: cannot receive a %T: %v", value, err)
	}
}
