package node

import (
	// What nearly every program needs is initialized once, before the host copies it.
	_ "encoding/gob"
	_ "fmt"
	_ "log"

	"hash/maphash"
	"math/rand"
	"strconv"
	"unsafe"
)

// Node is a simulated process. It has a Go program of its own, except for a clerk in its constructor (apart.go).
type Node struct {
	id      int
	program Program
	// Closed when the program is there: constructors may call other nodes, and wait for them.
	ready chan struct{}
	// The effects of its event, or what the event of another node has led to here.
	out     []byte
	hasNews bool
	// Its constructor has returned.
	isMade bool
	// It goes on in another copy of the program.
	isElsewhere bool
	// What its disk holds.
	state, snapshot []byte
}

// Program is what a node runs.
type Program struct {
	// RPC serves a request of another node; it may block.
	RPC func(method, args string) string
	// Call serves a call by the harness; its result is JSON.
	Call func(method, args string) string
	// State returns term and role; nil: the node has none.
	State func() (int, bool)
	// Show returns the state of a node in a lecturer's lab, as JSON; nil: it shows none.
	Show func() string
}

// Config is what a node is booted with.
type Config struct {
	// Name of the program: `raft`, `clerk`, …
	Program string
	// The program's own parameters, JSON.
	Options string
	// What the disk holds.
	State, Snapshot []byte
}

type boot struct {
	node            *Node
	config          string
	seed            int64
	state, snapshot []byte
}

// The boot of the program's first node.
var first boot

// The host copies the program while it waits here, and lets every node go on from that copy. The packages of the
// submission come later: many of them seed their randomness with the time when they are initialized.
func init() {
	open()
	first = <-boots
	rand.Seed(first.seed)
	stir(first.seed)
	runtimeSeed = uint64(first.seed) + 1
	beginProcess()
}

// First is the program's first node, and what it boots with. Packages that are initialized may ask for it already.
func First() (*Node, Config) { return first.node, first.parsed() }

// Serve runs the programs that start makes, one for every node that boots here, for good.
func Serve(start func(*Node, Config) Program) {
	endInitialization()
	go func() {
		for next := range boots {
			go run(next, start)
		}
	}()
	notePackageVariables()
	run(first, start)
	sample(first.node)
}

// stir makes the order of maps and of select another one in every node: all of them begin with the same runtime.
func stir(seed int64) {
	for draws := seed % 4096; draws > 0; draws-- {
		maphash.MakeSeed()
	}
}

func run(b boot, start func(*Node, Config) Program) {
	n := b.node
	n.state, n.snapshot = b.state, b.snapshot
	signal(fromTester)
	n.program = start(n, b.parsed())
	signal(toTester)
	close(n.ready)
	if box.isMaker != 0 {
		n.isMade = true
		n.announce()
		current.publishMade()
	}
}

func (b boot) parsed() Config {
	name, options := cut(b.config, '\t')
	return Config{name, options, b.state, b.snapshot}
}

func cut(text string, separator byte) (string, string) {
	for i := 0; i < len(text); i++ {
		if text[i] == separator {
			return text[:i], text[i+1:]
		}
	}
	return text, ""
}

// sample tells term and role after every step in which they have changed.
func sample(n *Node) {
	term, isLeader := -1, false
	sampler = goroutine()
	signal(beginSampling)
	if n.program.Show != nil {
		box.showsState = 1
	}
	for range samples {
		if n.program.Show != nil {
			n.show()
		}
		if n.program.State == nil {
			continue
		}
		box.isSampled, sampledAtMs = 1, box.now
		newTerm, newIsLeader := n.program.State()
		box.isSampled = 0
		if newTerm == term && newIsLeader == isLeader {
			continue
		}
		term, isLeader = newTerm, newIsLeader
		roleChanges++
		role := 0
		if isLeader {
			role = 1
		}
		n.effect('G').number(term, '\t').number(role, '\n')
	}
}

// effect begins a line of the effects. The methods that follow add its fields; the last one ends with a line break.
func (n *Node) effect(code byte) *Node {
	n.announce()
	if box.notesPlaces != 0 && n == current {
		notePlace(len(n.out))
	}
	n.out = append(n.out, code)
	return n
}

// announce has the host look at the node. By itself the host looks only at the node whose event this is.
func (n *Node) announce() {
	if n != current && !n.hasNews && !n.isElsewhere {
		n.hasNews = true
		current.effect('N').number(n.id, '\n')
	}
}

func (n *Node) number(value int, end byte) *Node {
	n.out = append(strconv.AppendInt(n.out, int64(value), 10), end)
	n.publish()
	return n
}

func (n *Node) text(value string, end byte) *Node {
	n.out = append(append(n.out, value...), end)
	n.publish()
	return n
}

func (n *Node) publish() {
	if n == current {
		box.out, box.outLen = address(n.out), int64(len(n.out))
	}
}

// ID is the node's number, by which others call it.
func (n *Node) ID() int { return n.id }

// Send calls a method of another node and waits for the reply; false: there is none.
func (n *Node) Send(to int, method, args string) (string, bool) {
	if n.isElsewhere {
		select {}
	}
	sends++
	signalRequest(to, args)
	id, answers := ask()
	n.effect('S').number(to, '\t').number(id, '\t').text(method, '\t').text(args, '\n')
	signal(mute)
	reply := <-answers
	signal(unmute)
	if reply.ok {
		signal(fromNetwork)
	}
	return reply.value, reply.ok
}

// Apply hands a command to the harness, which sees it or plays the service.
//
// wait: return when the service has taken it.
func (n *Node) Apply(index int, command string, wait bool) {
	id, taken := n.askIf(wait)
	n.effect('A').number(id, '\t').number(index, '\t').text(command, '\n')
	if wait {
		<-taken
		signal(fromTester)
	}
}

// ApplySnapshot is Apply for a snapshot.
func (n *Node) ApplySnapshot(index, term int, snapshot []byte, wait bool) {
	id, taken := n.askIf(wait)
	n.effect('I').number(id, '\t').number(index, '\t').number(term, '\t').number(len(snapshot), '\t')
	n.out = append(n.out, snapshot...)
	n.text("", '\n')
	if wait {
		<-taken
		signal(fromTester)
	}
}

func (n *Node) askIf(wait bool) (int, chan outcome) {
	signal(toTester)
	if wait {
		return ask()
	}
	return 0, nil
}

// Observe lets the harness see a fact.
func (n *Node) Observe(topic, json string) {
	n.effect('O').text(topic, '\t').text(json, '\n')
}

// Save writes state and snapshot to the disk if they are not what it holds, in one step.
func (n *Node) Save(state, snapshot []byte) {
	isNewState, isNewSnapshot := !isSame(state, n.state), !isSame(snapshot, n.snapshot)
	if !isNewState && !isNewSnapshot {
		return
	}
	kept := commonPrefix(n.state, state)
	code := byte('P')
	if isNewSnapshot {
		code = 'Q'
	}
	n.effect(code).number(kept, '\t').number(len(state)-kept, '\t')
	if isNewSnapshot {
		n.number(len(snapshot), '\t')
	}
	n.out = append(n.out, state[kept:]...)
	if isNewSnapshot {
		n.out = append(n.out, snapshot...)
	}
	n.text("", '\n')
	n.state, n.snapshot = state, snapshot
}

// commonPrefix counts the bytes with which two states both begin. Go's own comparison goes byte by byte in WebAssembly.
func commonPrefix(a, b []byte) int {
	if len(b) < len(a) {
		a, b = b, a
	}
	at := 0
	for ; at+32 <= len(a); at += 32 {
		x, y := (*[4]uint64)(unsafe.Pointer(&a[at])), (*[4]uint64)(unsafe.Pointer(&b[at]))
		if (x[0]^y[0])|(x[1]^y[1])|(x[2]^y[2])|(x[3]^y[3]) != 0 {
			break
		}
	}
	for at < len(a) && a[at] == b[at] {
		at++
	}
	return at
}

// isSame tells whether two slices are the same bytes in memory: persisters copy what they are given.
func isSame(a, b []byte) bool {
	return len(a) == len(b) && (len(a) == 0 || &a[0] == &b[0])
}
