// An echo server with every kind of value. After each of its first messages it changes them, and prints them with fmt.
package main

import (
	"bufio"
	"container/list"
	"encoding/json"
	"fmt"
	"math"
	"os"
	"sort"
	"sync"
	"sync/atomic"
	"time"
)

const rounds = 12

type entry struct {
	Term    int
	Command interface{}
}

// Maps keep so large a key or element outside of their buckets.
type large struct{ A [17]int }

type speaker interface{ speak() }

type word string

func (word) speak() {}

type inner struct{ Depth uint16 }

type plain struct {
	inner
	Flag      bool
	I8        int8
	I16       int16
	I32       int32
	I64       int64
	U8        uint8
	U32       uint32
	U64       uint64
	Address   uintptr
	F32       float32
	F64       float64
	C64       complex64
	C128      complex128
	Text      string
	Array     [3]int16
	Log       []entry
	Grid      [][]string
	Anything  interface{}
	Speaker   speaker
	Table     map[string]int
	Set       map[int]struct{}
	ByPair    map[[2]int]entry
	Nested    map[string]map[int]bool
	LargeKeys map[large]large
}

type server struct {
	mu      sync.Mutex
	plain   plain
	pointer *entry
	byID    map[int]*entry
	many    map[int]int
	self    *server
	bytes   []byte
	timeout time.Duration
	count   atomic.Int64
	isDead  atomic.Bool
	value   atomic.Value
	shared  sync.Map
	queue   *list.List
	channel chan int
	handler func()
}

var total int

func (s *server) change(n int) {
	p := &s.plain
	p.Depth, p.Flag, p.I8, p.I16, p.I32, p.I64 = uint16(n), n%2 == 0, int8(-n), int16(-300*n), int32(-n<<20), math.MinInt64+int64(n)
	p.U8, p.U32, p.U64, p.Address = uint8(255-n), math.MaxUint32-uint32(n), math.MaxUint64-uint64(n), uintptr(n)
	p.F32, p.F64, p.C64, p.C128 = float32(n)/10, -float64(n)/3, complex(float32(n), -0.5), complex(0.25, float64(n))
	p.Text += "é汉"
	p.Array[n%3]--
	for i := 0; i < 9; i++ {
		p.Log = append(p.Log, entry{n, []interface{}{i, "x", nil, entry{i, 1.5}}[i%4]})
	}
	p.Log[n].Term = 99
	if n%5 == 0 {
		p.Log = p.Log[3 : len(p.Log)-4]
	}
	p.Grid = append(p.Grid, []string{"a", fmt.Sprint(n)})
	p.Grid[0][0] += "b"
	p.Anything = []interface{}{n, map[string]int{"n": n}, []int{n}, struct{ M map[int]int }{map[int]int{n: 1}}}[n%4]
	p.Speaker = word(fmt.Sprint("w", n))
	for i := 0; i < 9; i++ {
		p.Table[fmt.Sprint("k", 10+(9*n+i)%90)] += n
	}
	delete(p.Table, fmt.Sprint("k", 19+n))
	p.Set[n] = struct{}{}
	delete(p.Set, n-3)
	p.ByPair[[2]int{n % 4, 1}] = entry{n, nil}
	if p.Nested["a"] == nil {
		p.Nested["a"] = map[int]bool{}
	}
	p.Nested["a"][n] = true
	p.LargeKeys[large{[17]int{n % 2}}] = large{[17]int{16: n}}
	s.pointer.Term++
	s.byID[n] = &entry{n, "new"}
	s.byID[1].Term += 10
	// Old maps are caught while they grow, and new ones get several tables.
	for i := 0; i < 209; i++ {
		s.many[209*n+i] = i
	}
	s.bytes = append(s.bytes, 1, 2)
	s.timeout += 150 * time.Millisecond
	s.count.Add(-7)
	s.isDead.Store(n%2 == 1)
	s.value.Store(entry{n, "v"})
	for i := 0; i < 3; i++ {
		s.shared.Store(3*n+i, n)
	}
	s.shared.Delete(n)
	s.queue.PushBack(n)
	if n%3 == 0 {
		s.queue.Remove(s.queue.Front())
	}
	s.channel <- n
	total += n
}

func (s *server) print(seen []int, byType map[string]int) {
	show := func(name string, value interface{}) { fmt.Fprintf(os.Stderr, "%s %v\n", name, value) }
	p := s.plain
	for name, value := range map[string]interface{}{
		"inner": p.inner, "Flag": p.Flag, "I8": p.I8, "I16": p.I16, "I32": p.I32, "I64": p.I64, "U8": p.U8, "U32": p.U32,
		"U64": p.U64, "Address": p.Address, "F32": p.F32, "F64": p.F64, "C64": p.C64, "C128": p.C128, "Text": p.Text,
		"Array": p.Array, "Log": p.Log, "Grid": p.Grid, "Anything": p.Anything, "Speaker": p.Speaker, "Table": p.Table,
		"Set": p.Set, "ByPair": p.ByPair, "Nested": p.Nested, "LargeKeys": p.LargeKeys,
	} {
		show("s.plain."+name, value)
	}
	byID, shared, queue, keys := map[int]entry{}, map[int]interface{}{}, []interface{}{}, []int{}
	for id, e := range s.byID {
		byID[id] = *e
	}
	s.shared.Range(func(key, value interface{}) bool {
		shared[key.(int)] = value
		return true
	})
	for e := s.queue.Front(); e != nil; e = e.Next() {
		queue = append(queue, e.Value)
	}
	for key := range s.many {
		keys = append(keys, key)
	}
	sort.Ints(keys)
	show("s.pointer", *s.pointer)
	show("s.byID", byID)
	show("len(s.many)", len(keys))
	show(fmt.Sprintf("s.many[%d]", keys[len(keys)/2]), s.many[keys[len(keys)/2]])
	show("s.self", "→ s")
	show("s.bytes", fmt.Sprint(len(s.bytes), " bytes"))
	show("s.timeout", fmt.Sprint(s.timeout.Milliseconds(), " ms"))
	show("s.count", s.count.Load())
	show("s.isDead", s.isDead.Load())
	show("s.value", s.value.Load())
	show("s.shared", shared)
	show("s.queue", queue)
	show("s.channel", fmt.Sprintf("chan (%d queued)", len(s.channel)))
	show("total", total)
	show("seen", seen)
	show("byType", byType)
}

func main() {
	s := &server{pointer: &entry{}, byID: map[int]*entry{}, many: map[int]int{}, queue: list.New(), channel: make(chan int, rounds)}
	s.self = s
	s.plain = plain{
		Table: map[string]int{}, Set: map[int]struct{}{}, ByPair: map[[2]int]entry{}, Nested: map[string]map[int]bool{},
		LargeKeys: map[large]large{},
	}
	var seen []int
	byType := map[string]int{}
	s.handler = func() {
		if len(seen) < rounds {
			seen = append(seen, len(seen)+1)
			byType["echo"]++
			s.change(len(seen))
			s.print(seen, byType)
		}
	}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var m struct {
			Src, Dest string
			Body      map[string]interface{}
		}
		json.Unmarshal(lines.Bytes(), &m)
		s.handler()
		m.Body["type"], m.Body["in_reply_to"] = m.Body["type"].(string)+"_ok", m.Body["msg_id"]
		reply, _ := json.Marshal(map[string]interface{}{"src": m.Dest, "dest": m.Src, "body": m.Body})
		fmt.Println(string(reply))
	}
}
