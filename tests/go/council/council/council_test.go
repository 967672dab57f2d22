package council

import (
	"fmt"
	"testing"
	"time"

	"council/wire"
)

// sit lets member 1 miss a decree, and then takes the chair away.
func sit(t *testing.T, with string) {
	flaw = with
	var board wire.Board
	var members [3]*Member
	var outs [3]chan Decree
	for seat := range members {
		var lines []*wire.Line
		for to := range members {
			board.Connect(3*seat+to, to)
			lines = append(lines, board.Line(3*seat+to))
		}
		outs[seat] = make(chan Decree, 10)
		members[seat] = Convene(seat, outs[seat], lines)
		board.Seat(seat, members[seat])
	}
	for round, absent := range []int{-1, 1, 0} {
		for line := 0; line < 9; line++ {
			board.Enable(line, line/3 != absent && line%3 != absent)
		}
		time.Sleep(2 * time.Second)
		for _, member := range members {
			member.Propose(100 + round)
		}
		time.Sleep(4 * time.Second)
		if len(outs[2]) != round+1 {
			t.Fatalf("decree %d is missing", round+1)
		}
	}
}

func TestFlawless(t *testing.T)     { sit(t, "") }
func TestBacksAnybody(t *testing.T) { sit(t, "backs anybody") }
func TestObscure(t *testing.T)      { sit(t, "obscure") }
func TestIdle(t *testing.T)         { sit(t, "idle") }
func TestPanics(t *testing.T)       { sit(t, "panics") }
func TestLocksTwice(t *testing.T)   { sit(t, "locks twice") }

func TestUnfair(t *testing.T) {
	sit(t, "")
	t.Error("too many words")
}

var count int

func TestRaceAlone(t *testing.T) {
	go func() { count++ }()
	time.Sleep(1500 * time.Millisecond)
	fmt.Print("counted ")
	fmt.Println(count)
}

func TestNoRaft(t *testing.T) {
	TestRaceAlone(t)
	t.Error("too few")
}

func TestAwaits(t *testing.T) {
	var member Member
	go member.Await()
	member.Await()
}
