package kv

import (
	"fmt"
	"reflect"
	"testing"
	"time"

	"traced/labrpc"
)

func twoClerks() (*Clerk, *Clerk) {
	network := &labrpc.Network{Server: StartServer()}
	clerk := func(name string) *Clerk {
		network.Connect(name, "server")
		network.Enable(name, true)
		return MakeClerk(network.MakeEnd(name))
	}
	return clerk("first"), clerk("second")
}

func TestMixedWrites(t *testing.T) {
	ck, _ := twoClerks()
	ck.Put("mixed", "1")
	t.Error("too mixed")
}

func TestLateComplaint(t *testing.T) {
	ck, _ := twoClerks()
	ck.Put("lost", "1")
	got := ck.Get("lost")
	for i := 0; i < 3000; i++ {
		ck.Put("kept", fmt.Sprint(i))
	}
	t.Errorf("got %q", got)
}

func TestLateLoss(t *testing.T) {
	ck, _ := twoClerks()
	for i := 0; i < 6000; i++ {
		ck.Put("kept", fmt.Sprint(i))
	}
	ck.Put("lost", "1")
	t.Errorf("got %q", ck.Get("lost"))
}

func TestManyClerks(t *testing.T) {
	ck, _ := twoClerks()
	for i := 0; i < 300; i++ {
		clerks = append(clerks, MakeClerk(ck.end))
	}
	StartServer()
	clerks[299].Put("kept", "1")
	t.Error("too many")
}

var clerks []*Clerk

func TestCleared(t *testing.T) {
	ck, _ := twoClerks()
	ck.Put("kept", "1")
	ck.Clear("kept")
	t.Errorf("got %q", ck.Get("kept"))
}

func TestSlowThenStuck(t *testing.T) {
	ck, other := twoClerks()
	time.AfterFunc(40*time.Second, func() { other.Put("slow", "1") })
	ck.Get("slow")
	ck.Get("never")
}

// The servers of rsm point to their tester, which has the state of all the others.
type tester struct {
	t      *testing.T
	others int
}

func TestWithTester(t *testing.T) {
	server, ts := StartServer(), &tester{t: t}
	server.tester = ts
	network := &labrpc.Network{Server: server}
	network.Connect("first", "server")
	network.Enable("first", true)
	ck := MakeClerk(network.MakeEnd("first"))
	ck.Put("mixed", "1")
	ts.others++
	ck.Put("mixed", "2")
	t.Error("too close")
}

// The addresses of functions differ between two builds.
func TestDependsOnBuild(t *testing.T) {
	ck, _ := twoClerks()
	time.Sleep(time.Duration(reflect.ValueOf(TestCleared).Pointer()))
	ck.Put("kept", "1")
	fmt.Println("done")
	t.Error("too real")
}
