package kvraft

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"math/rand"
	"runtime"
	"time"
	"unsafe"
)

type Put struct {
	Key, Value string
	Version    uint64
}

type Shard struct {
	Data   []byte
	Puts   []Put
	Table  map[string]int
	Groups map[int][]string
	Set    map[int]bool
	Owners map[string]*Put
	Pair   [2]*Put
	Next   *Shard
}

type Op struct {
	Me     int
	Req    interface{}
	At     time.Time
	Done   chan int
	hidden int
}

// The bytes of a Stamp depend on more than its memory.
type Stamp struct{ Offset int }

var stamps int

func (s Stamp) GobEncode() ([]byte, error) { return []byte{byte(s.Offset + stamps)}, nil }

type Entry struct {
	Term    int
	Command interface{}
	Flags   []int
}

func init() {
	for _, v := range []interface{}{&Put{}, Shard{}, Op{}, Stamp{}, time.Time{}, []Entry{}, map[int]int{}} {
		gob.Register(v)
	}
}

// The switches of src/languages/go/wasm/library-switches.ts.
var remembersGob, isAside uintptr = REMEMBERS_GOB, IS_ASIDE

func set(address uintptr, value uint32) { *(*uint32)(unsafe.Pointer(address)) = value }

func save(values ...interface{}) string {
	var b bytes.Buffer
	encoder := gob.NewEncoder(&b)
	for _, value := range values {
		if err := encoder.Encode(value); err != nil {
			b.WriteString(err.Error())
		}
	}
	return b.String()
}

// saveAsGo runs Go's own encoder, which begins each map at its first slot when it draws only zeros.
func saveAsGo(values ...interface{}) string {
	set(remembersGob, 0)
	set(isAside, 1)
	defer set(remembersGob, 1)
	defer set(isAside, 0)
	return save(values...)
}

// A drawer draws commands, and keeps the ways to change each in place.
type drawer struct {
	*rand.Rand
	changes []func()
}

func (d *drawer) may(changes ...func()) { d.changes = append(d.changes, changes...) }

func (d *drawer) put() *Put {
	put := &Put{fmt.Sprint(d.Intn(99)), "v", 1}
	d.may(func() { put.Version++ }, func() { put.Value = fmt.Sprint(d.Intn(90) + 10) })
	return put
}

func (d *drawer) command() interface{} {
	switch d.Intn(24) {
	case 0:
		return nil
	case 1, 2:
		return d.Intn(300)
	case 3, 4:
		return fmt.Sprint(d.Intn(300))
	case 5, 6, 7, 8:
		return d.put()
	case 9, 10:
		s := Shard{Data: make([]byte, 1+d.Intn(50)), Puts: make([]Put, 1+d.Intn(12)), Pair: [2]*Put{d.put(), d.put()}}
		s.Next = &Shard{Pair: s.Pair}
		d.may(func() { s.Data[len(s.Data)-1]++ }, func() { s.Puts[0].Key += "k" }, func() { s.Next.Data = append(s.Next.Data, 1) })
		return s
	case 11, 12:
		s := Shard{Table: map[string]int{}, Groups: map[int][]string{1: {"a"}}, Set: map[int]bool{0: false}}
		s.Owners, s.Pair = map[string]*Put{"a": d.put()}, [2]*Put{{}, {}}
		for i := d.Intn(20); i > 0; i-- {
			s.Table[fmt.Sprint(i)] = i
		}
		d.may(func() { s.Table[fmt.Sprint(d.Intn(30))]++ }, func() { delete(s.Table, fmt.Sprint(d.Intn(9))) })
		d.may(func() { s.Groups[1][0] += "b" }, func() { s.Set[1] = false; delete(s.Set, 0) })
		return s
	case 13:
		m := map[int]int{}
		d.may(func() { m[d.Intn(3)]++ })
		return m
	case 14:
		d.may(func() { stamps++ })
		return Stamp{1 + d.Intn(9)}
	case 15:
		at := time.Unix(int64(d.Intn(99)), 0).UTC()
		return []interface{}{at, &at}[d.Intn(2)]
	}
	return Op{Me: d.Intn(3), Req: d.command(), At: time.Unix(int64(d.Intn(99)), 0), Done: make(chan int)}
}

// A log in the forms that solutions save.
type log struct {
	entries  []Entry
	pointers []*Entry
	commands []interface{}
}

func (l *log) change(d *drawer) {
	switch n, draw := len(l.entries), d.Intn(100); {
	case draw < 55 || n == 0:
		entry := Entry{d.Intn(200), d.command(), make([]int, d.Intn(2))}
		l.entries, l.pointers, l.commands = append(l.entries, entry), append(l.pointers, &entry), append(l.commands, entry.Command)
	case draw < 57:
		n = d.Intn(n)
		*l = log{l.entries[:n], l.pointers[:n], l.commands[:n]}
	case draw < 59 || n > 40:
		n = d.Intn(n)
		*l = log{append([]Entry(nil), l.entries[n:]...), l.pointers[n:], l.commands[n:]}
	case draw < 66:
		i, command := d.Intn(n), d.command()
		l.entries[i].Command, l.pointers[i].Command, l.commands[i] = command, command, command
	case draw < 72:
		i := d.Intn(n)
		if l.pointers[i].Term++; len(l.entries[i].Flags) > 0 {
			l.entries[i].Flags[0]++
		}
	case len(d.changes) > 0:
		d.changes[len(d.changes)-1-d.Intn(len(d.changes))%80]()
	}
}

// compareBytes saves logs that change at random, with and without the patch.
func compareBytes(seed int) string {
	d := &drawer{Rand: rand.New(rand.NewSource(int64(seed)))}
	logs := make([]log, 2)
	for step := 0; step < 1500; step++ {
		l := &logs[d.Intn(len(logs))]
		l.change(d)
		n := len(l.entries)
		values := []interface{}{step, []interface{}{l.entries, &l.pointers, l.commands}[step/100%3]}
		switch d.Intn(60) {
		case 0, 1, 2:
			values[0] = []interface{}{d.command()}
		case 3:
			values[0] = append(l.entries[:n:n], Entry{Command: struct{ Unregistered int }{}})
		case 4:
			values[0] = append(l.pointers[:n:n], nil)
		case 5:
			values[0] = append(l.entries[:n:n], Entry{Command: l.entries})
		case 6:
			values[0] = struct{ Log []Entry }{l.entries}
		}
		if got, want := save(values...), saveAsGo(values...); got != want {
			return fmt.Sprintf("step %d: %q, want %q", step, got, want)
		}
	}
	return "same"
}

func longLog() (entries []*Entry) {
	for i := 0; i < 100; i++ {
		table := map[string]int{}
		for key := 0; key < 20; key++ {
			table[fmt.Sprint(key)] = key
		}
		entries = append(entries, &Entry{i, Op{Req: Shard{Table: table, Pair: [2]*Put{{}, {}}}}, []int{i}})
	}
	// The first save notes the slice, and the second one records it.
	save(entries)
	save(entries)
	return entries
}

// countAllocations returns the allocations of a save with the patch, in percent of those without it.
func countAllocations(int) string {
	entries := longLog()
	var before, between, after runtime.MemStats
	runtime.ReadMemStats(&before)
	save(entries)
	runtime.ReadMemStats(&between)
	saveAsGo(entries)
	runtime.ReadMemStats(&after)
	return fmt.Sprint(100 * (between.Mallocs - before.Mallocs) / (after.Mallocs - between.Mallocs))
}

// writeWhileSaving writes to a recorded entry, with nothing that orders the write after a save.
func writeWhileSaving(way int) string {
	pointers := longLog()
	ops := make([]Op, 100)
	save(ops)
	save(ops)
	// The record knows the elements at another address.
	ops = append([]Op(nil), ops...)
	shard := pointers[70].Command.(Op).Req.(Shard)
	go save(pointers, ops)
	time.Sleep(10 * time.Millisecond)
	switch way {
	case 0:
		ops[70].Me++
	case 1:
		pointers[70].Term++
	case 2:
		pointers[70].Flags[0]++
	case 3:
		shard.Pair[1].Version++
	case 4:
		shard.Table["1"]++
	case 5:
		ops[70].hidden++
	}
	return ""
}
