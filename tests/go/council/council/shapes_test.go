package council

import (
	"fmt"
	"os"
	"testing"
	clock "time"
)

// Code that gets notes, and is no Raft. It must compile, and do what it does without them.

type odd struct{ self *odd }
type small uint8
type flag bool
type list []int

func (*odd) Nameless(int, []byte)                     {}
func (o *odd) Blank(_ interface{}) (_, n int, _ bool) { return 1, 2, true }
func (o *odd) Connect(a, b interface{})               {}
func (o *odd) Handle(a list, b *odd) error            { return nil }

func (o *odd) Recovers() (int, bool) {
	defer func() { recover() }()
	panic(o)
}

func gather(odds []*odd, me int, c chan int, more ...int) *odd { return nil }

func TestShapes(t *testing.T) {
	const seven = 7
	smalls, flags, lists, anys := make(chan small, 9), make(chan flag, 9), make(chan []int, 9), make(chan interface{}, 9)
	calls, o := 0, &odd{}
	next := func() small { calls++; return small(calls) }
	channel := func() chan []int { calls += 10; return lists }
	smalls <- seven
	smalls <- 1 << calls
	smalls <- next()
	flags <- calls > 0
	lists <- nil
	lists <- list{1}
	channel() <- list{2}
	anys <- os.UserHomeDir
	anys <- func() int { anys <- o; return 0 }()
	goto send
send:
	smalls <- // The value follows.
	<-smalls
	if smalls <- next(); calls > 0 {
	choice:
		select {
		case anys <- o.self:
			anys <- *o
			break choice
		}
	}
	select {
	case smalls <- next():
	default:
	}
	clock.AfterFunc(0, func() { flags <- true })
	o.self = o
	o.Connect(o, nil)
	o.Handle(nil, gather([]*odd{nil, o}, 1, nil))
	got := fmt.Sprint(calls, len(smalls), len(lists), len(anys), <-flags, <-flags, " ", fmt.Sprint(o.Blank(nil)), " ", fmt.Sprint(o.Recovers()))
	if got != "13 5 3 5 true true 1 2 true 0 false" {
		t.Error(got)
	}
}
