// Package mr does what students' workers do with files and RPCs, and prints what comes of it.
package mr

import (
	"errors"
	"fmt"
	"io/ioutil"
	"log"
	"net"
	"net/http"
	"net/rpc"
	"os"
	"path/filepath"
)

type KeyValue struct{ Key, Value string }

type Coordinator struct{}

type Text struct{ Text string }

// Number is where to call; its channel stays here.
type Number struct {
	Text     string
	Answered chan bool
}

// Phone is what a worker serves.
type Phone struct{}

var pid = os.Getpid()

var phoneNumber = fmt.Sprintf("/var/tmp/824-mr-0-%d", pid)

func MakeMaster(socket string, files []string, nReduce int32) *Coordinator {
	c := &Coordinator{}
	server := rpc.NewServer()
	server.Register(c)
	server.HandleHTTP(rpc.DefaultRPCPath, rpc.DefaultDebugPath)
	os.Remove("/var/tmp/824-mr-0")
	l, err := net.Listen("unix", "/var/tmp/824-mr-0")
	if err != nil {
		log.Fatal("listen error:", err)
	}
	go http.Serve(l, nil)
	return c
}

func (c *Coordinator) Done() bool { return false }

func (c *Coordinator) Greet(args *Text, reply *Text) error {
	if args.Text == "" {
		return errors.New("greet whom?")
	}
	reply.Text = "hello " + args.Text
	return nil
}

// CallBack calls the worker that asks for it.
func (c *Coordinator) CallBack(args *Number, reply *Text) error {
	client, err := rpc.DialHTTP("unix", args.Text)
	if err != nil {
		return err
	}
	return client.Call("Phone.Ring", &Text{args.Text}, reply)
}

func (*Phone) Ring(args *Text, reply *Text) error {
	reply.Text = fmt.Sprint("the worker is here: ", args.Text == phoneNumber)
	return nil
}

// The last parameter is one that the student's own main function knows.
func Worker(socket string, mapf func(string, string) []KeyValue, reducef func(string, []string) string, name string) {
	temporary, _ := ioutil.TempFile("", "mr-*")
	fmt.Fprint(temporary, "é\xff\u2028")
	temporary.Close()
	fmt.Println("rename", os.Rename(temporary.Name(), "mr-0-0"))
	content, err := os.ReadFile("./mr-0-0")
	fmt.Printf("read %q %v\n", content, err)

	for _, word := range []string{"one ", "two"} {
		file, _ := os.OpenFile("log", os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)
		file.WriteString(word)
		file.Close()
	}
	file, _ := os.Open("log")
	file.Seek(4, 0)
	content, _ = ioutil.ReadAll(file)
	fmt.Printf("append and seek %q\n", content)

	fmt.Println("folder", os.MkdirAll("out/maps", 0o755), os.WriteFile("out/maps/a", []byte("a"), 0o644))
	entries, err := os.ReadDir("out")
	fmt.Println("read folder", entries, err)
	names, err := filepath.Glob("mr-*")
	fmt.Println("glob", names, err)

	_, err = os.Stat("nothing")
	fmt.Println("missing", os.IsNotExist(err), os.IsNotExist(os.Remove("nothing")))
	_, err = os.OpenFile("log", os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o644)
	fmt.Println("there already", os.IsExist(err))

	for _, method := range []string{"Coordinator.Greet", "Coordinator.Leave"} {
		for _, name := range []string{"worker", ""} {
			client, _ := rpc.DialHTTP("unix", "/var/tmp/824-mr-0")
			reply := Text{}
			err = client.Call(method, &Text{name}, &reply)
			fmt.Println("call", reply.Text, err)
		}
	}
	client, _ := rpc.DialHTTP("unix", "/var/tmp/824-mr-0")
	for _, reply := range []interface{}{nil, Text{}} {
		fmt.Println("call for", reply, client.Call("Coordinator.Greet", &Text{"worker"}, reply))
	}
	call := <-client.Go("Coordinator.Greet", &Text{"later"}, &Text{}, nil).Done
	fmt.Println("go", call.Reply.(*Text).Text, call.Error)

	rpc.Register(&Phone{})
	rpc.HandleHTTP()
	l, _ := net.Listen("unix", phoneNumber)
	go http.Serve(l, nil)
	for _, number := range []string{phoneNumber, "/var/tmp/nobody"} {
		reply := Text{}
		err = client.Call("Coordinator.CallBack", &Number{number, make(chan bool)}, &reply)
		fmt.Println("call back", reply.Text, err)
	}
	os.Exit(3)
}
