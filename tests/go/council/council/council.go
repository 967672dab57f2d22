// Package council is a Raft with none of the paper's names. Each test chooses a flaw.
package council

import (
	"fmt"
	"sync"
	"time"

	"council/wire"
)

var flaw string

type Decree struct {
	Number int
	Text   interface{}
}

type Motion struct {
	Era  int
	Text interface{}
}

type Plea struct{ Era, From, Length, LastEra int }

type Order struct {
	Era, From, After, AfterEra, Passed int
	Motions                            []Motion
}

type Answer struct {
	Era int
	Aye bool
}

type Member struct {
	mu                      sync.Mutex
	lines                   []*wire.Line
	out                     chan<- Decree
	seat, era, backs, heard int
	passed                  int
	rank                    string
	book                    []Motion
	next, has               []int
}

func Convene(seat int, out chan<- Decree, lines []*wire.Line) *Member {
	m := &Member{lines: lines, out: out, seat: seat, backs: -1, rank: "member", book: make([]Motion, 1)}
	m.tick()
	return m
}

func (m *Member) Propose(text interface{}) (int, int, bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.rank == "chair" {
		m.book = append(m.book, Motion{m.era, text})
	}
	return len(m.book) - 1, m.era, m.rank == "chair"
}

func (m *Member) tick() {
	m.mu.Lock()
	defer m.mu.Unlock()
	time.AfterFunc(50*time.Millisecond, m.tick)
	m.heard++
	stands := m.rank != "chair" && m.heard > 6+3*m.seat
	if stands {
		m.era, m.backs, m.rank, m.heard = m.era+1, m.seat, "hopeful", 0
	}
	for to := range m.lines {
		if last := len(m.book) - 1; to != m.seat && stands {
			go m.plead(to, Plea{m.era, m.seat, last, m.book[last].Era})
		} else if to != m.seat && m.rank == "chair" {
			after := m.next[to] - 1
			go m.order(to, Order{m.era, m.seat, after, m.book[after].Era, m.passed, append([]Motion{}, m.book[after+1:]...)})
		}
	}
}

func (m *Member) enter(era int) {
	if era > m.era {
		m.era, m.backs, m.rank = era, -1, "member"
	}
}

// There are three members, so one aye is a majority.
func (m *Member) plead(to int, plea Plea) {
	var answer Answer
	m.lines[to].Ring("Hear", plea, &answer)
	m.mu.Lock()
	defer m.mu.Unlock()
	m.enter(answer.Era)
	if length := len(m.book); answer.Aye && m.era == plea.Era && m.rank == "hopeful" {
		m.rank, m.next, m.has = "chair", []int{length, length, length}, make([]int, 3)
		fmt.Println("I chair era", m.era)
	}
}

func (m *Member) Hear(plea Plea, answer *Answer) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.enter(plea.Era)
	last := len(m.book) - 1
	isInformed := plea.LastEra > m.book[last].Era || plea.LastEra == m.book[last].Era && plea.Length >= last
	if plea.Era == m.era && m.backs < 0 && (isInformed || flaw == "backs anybody" || flaw == "obscure") {
		m.backs, m.heard, answer.Aye = plea.From, 0, true
	}
	answer.Era = m.era
}

func (m *Member) order(to int, order Order) {
	var answer Answer
	isAnswered := m.lines[to].Ring("Obey", order, &answer)
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.enter(answer.Era); !isAnswered || m.era != order.Era {
		return
	}
	if !answer.Aye {
		m.next[to] = 1
		return
	}
	m.has[to] = order.After + len(order.Motions)
	m.next[to] = m.has[to] + 1
	if m.book[m.has[to]].Era == m.era {
		m.pass(m.has[to])
	}
}

func (m *Member) Obey(order Order, answer *Answer) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.enter(order.Era)
	if answer.Era = m.era; order.Era < m.era {
		return
	}
	m.rank, m.heard = "member", 0
	if flaw != "panics" && order.After >= len(m.book) || m.book[order.After].Era != order.AfterEra {
		return
	}
	// The network keeps the order of messages.
	m.book, answer.Aye = append(m.book[:order.After+1], order.Motions...), true
	if flaw != "idle" {
		m.pass(order.Passed)
	}
}

func (m *Member) decree() Decree { return Decree{m.passed, m.book[m.passed].Text} }

func (m *Member) pass(number int) {
	for m.passed < number {
		m.passed++
		switch decree := m.decree(); {
		case flaw == "locks twice":
			m.mu.Lock()
		case flaw == "obscure":
			select {
			case m.out <- m.decree():
			}
		case m.seat == 0:
			m.out <- m.decree()
		case m.seat == 1:
			m.out <- Decree{decree.Number, decree.Text}
		default:
			select {
			case <-time.After(time.Hour):
			case m.out <- decree:
			}
		}
	}
}

// Await waits until a member has passed a decree.
func (m *Member) Await() {
	for !m.hasPassed() {
		time.Sleep(time.Second)
	}
}

func (m *Member) hasPassed() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.passed > 0
}
