// Any node of a lecturer's lab. src/sdk/programs/lab-node.ts is the same for TypeScript.
package main

import (
	"encoding/json"
	"fmt"
	"reflect"
	"strings"

	"MODULE/lab"
	"MODULE/labrpc"
	"MODULE/labsnode"
)

type options struct {
	Make     string
	Methods  []string
	RunsRaft bool
	Me       int
	Peers    map[string][]int
}

type raftServer interface{ GetState() (int, bool) }

// By the lab's names. The build writes a file that adds them (src/languages/go/build/own-lab/makers-file.ts).
var makers = map[string]func(lab.Env, *node.Node, node.Config) (interface{}, raftServer){}

func main() {
	labrpc.IsPlainJSON = true
	node.Serve(start)
}

func start(n *node.Node, config node.Config) node.Program {
	var o options
	if err := json.Unmarshal([]byte(config.Options), &o); err != nil {
		panic(err)
	}
	env := lab.Env{Me: o.Me, Peers: map[string][]*lab.Peer{}}
	// Raft has the disk, through a persister of its own type.
	if !o.RunsRaft {
		env.Persister = lab.LabsPersister(n, config.State)
	}
	for kind, ids := range o.Peers {
		env.Peers[kind] = labrpc.MakeEnds(n, ids)
	}
	object, rf := makers[o.Make](env, n, config)
	made := reflect.ValueOf(object)
	if made.Kind() != reflect.Ptr || made.IsNil() {
		panic(exported(o.Make) + " must return a pointer that is not nil")
	}
	var program node.Program
	if !o.RunsRaft {
		program.RPC = labrpc.Serve(object)
	} else if value := reflect.ValueOf(rf); value.Kind() != reflect.Ptr || value.IsNil() {
		panic("the method Raft must return the Raft server that " + exported(o.Make) + " has made")
	} else {
		program = labrpc.Replica(rf.GetState, object, rf)
	}
	methods := map[string]reflect.Value{}
	for _, name := range o.Methods {
		methods[name] = made.MethodByName(exported(name))
		// The build takes a field of that name for the method.
		if !methods[name].IsValid() {
			panic(fmt.Sprintf("%s returns a %s, which has no method %s", exported(o.Make), made.Type(), exported(name)))
		}
	}
	askRaft := program.Call
	program.Call = func(name, args string) string {
		if o.RunsRaft && name == "getState" {
			return askRaft(name, args)
		}
		return call(exported(name), methods[name], args)
	}
	if state, ok := methods["state"]; ok {
		if state.Type().NumIn() > 0 || state.Type().NumOut() == 0 {
			panic("State must take no arguments, and return the state")
		}
		var last lastState
		program.Show = func() string { return last.textOf(state.Call(nil)) }
	}
	return program
}

func exported(name string) string { return strings.ToUpper(name[:1]) + name[1:] }

// call runs on a goroutine of its own, so the method may block. An argument that the test leaves out is zero.
func call(name string, method reflect.Value, list string) string {
	var texts []json.RawMessage
	if err := json.Unmarshal([]byte(list), &texts); err != nil {
		panic(err)
	}
	t := method.Type()
	fixed := t.NumIn()
	if t.IsVariadic() {
		fixed--
	} else if len(texts) > fixed {
		panic(fmt.Sprintf("%s is a %s, but the test passes the arguments %s", name, t, list))
	}
	for len(texts) < fixed {
		texts = append(texts, json.RawMessage("null"))
	}
	args := make([]reflect.Value, len(texts))
	for i, text := range texts {
		var parameter reflect.Type
		if i < fixed {
			parameter = t.In(i)
		} else {
			parameter = t.In(fixed).Elem()
		}
		var err error
		if args[i], err = argumentOf(parameter, text); err != nil {
			panic(fmt.Sprintf("parameter %d of %s has the type %s, but the test passes %s", i+1, name, parameter, text))
		}
	}
	return resultOf(name, method.Call(args))
}
