// Package labrpc is a network with one server, which loses nothing.
package labrpc

import (
	"reflect"
	"strings"
	"time"
)

type Network struct{ Server interface{} }

type ClientEnd struct {
	name    interface{}
	network *Network
}

func (n *Network) MakeEnd(name interface{}) *ClientEnd  { return &ClientEnd{name, n} }
func (n *Network) Connect(end, server interface{})      {}
func (n *Network) Enable(end interface{}, enabled bool) {}

func (e *ClientEnd) Call(method string, args, reply interface{}) bool {
	done := make(chan bool)
	time.Sleep(time.Millisecond)
	go func() {
		handler := reflect.ValueOf(e.network.Server).MethodByName(method[strings.Index(method, ".")+1:])
		handler.Call([]reflect.Value{reflect.ValueOf(args), reflect.ValueOf(reply)})
		time.Sleep(time.Millisecond)
		done <- true
	}()
	return <-done
}
