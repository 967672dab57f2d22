package plain

import (
	"bytes"
	"encoding/gob"
	"flag"
	"fmt"
	"math/rand"
	"os"
	"sync/atomic"
	"testing"
	"time"
)

var name = flag.String("name", "nobody", "a flag of the tests")

func TestSamePass(t *testing.T) {
	fmt.Println("printed for", *name, os.Getenv("GREETING"))
	t.Log("logged")
}

func TestSameSkip(t *testing.T) {
	if testing.Short() {
		t.Skip("too long")
	}
}

func TestSameFail(t *testing.T) {
	t.Log("one line\nand another")
	t.Run("good", func(t *testing.T) { t.Log("hidden") })
	t.Run("bad", func(t *testing.T) { t.Error("wrong") })
}

type entry struct {
	Term    int
	Command interface{}
}

// Both types have the same name, and so nearly the same definition.
func TestSameGob(t *testing.T) {
	gob.Register(entry{})
	type entry2 = entry
	type entry struct{ Command, Term string }
	for round := 0; round < 2; round++ {
		var buffer bytes.Buffer
		encoder := gob.NewEncoder(&buffer)
		encoder.Encode([]entry2{{1, "x"}, {2, entry2{3, 4}}, {5, "y"}})
		encoder.Encode(entry{"a", "b"})
		size := buffer.Len()
		decoder := gob.NewDecoder(&buffer)
		var log []entry2
		var wrong entry2
		fmt.Println(size, decoder.Decode(&log), log, decoder.Decode(&wrong) != nil)
	}
}

func TestSameFiles(t *testing.T) {
	module, err := os.ReadFile("../go.mod")
	fmt.Printf("%.13s %v\n", module, err)
	folder := t.TempDir()
	os.WriteFile(folder+"/a", []byte("one"), 0o600)
	log, _ := os.OpenFile(folder+"/a", os.O_WRONLY|os.O_APPEND, 0)
	log.Write([]byte{0, 255})
	log.Close()
	os.Rename(folder+"/a", folder+"/ü")
	_, err = os.Stat(folder + "/a")
	entries, _ := os.ReadDir(folder)
	content, _ := os.ReadFile(folder + "/ü")
	fmt.Println(os.IsNotExist(err), len(entries), entries[0].Name(), content)
}

func Example_same() {
	fmt.Println("shown")
	// Output: shown
}

type Raft struct{ me, term int }

func MakeService(server interface{}) {}

func TestFlaky(t *testing.T) {
	for _, server := range []*Raft{{0, 1}, {1, 1}, {0, 2}} {
		MakeService(server)
	}
	time.Sleep(5 * time.Minute)
	if number := rand.Intn(1000); number%2 == 0 {
		t.Fatal("drew", number)
	}
}

func TestWork(t *testing.T) {
	replies := 0
	for start := time.Now(); time.Since(start) < time.Second; replies++ {
		reply := make(chan bool)
		go func() { reply <- true }()
		<-reply
	}
	if replies < 3000 || replies > 5000 {
		t.Fatal(replies, "replies in a second")
	}
	if start := time.Now(); time.Since(start) == 0 {
		t.Fatal("two readings of the clock are equal")
	}
}

// The loop stands for one in another module, such as Porcupine's search, which ends at a time limit of its own.
func TestCallbacks(t *testing.T) {
	var kill int32
	time.AfterFunc(time.Second, func() { atomic.StoreInt32(&kill, 1) })
	model := struct{ Step func() bool }{Step: func() bool { return atomic.LoadInt32(&kill) == 0 }}
	for steps := 0; model.Step(); steps++ {
	}
}

func TestPanic(t *testing.T) {
	go func() { panic("in a goroutine") }()
	time.Sleep(time.Second)
}
