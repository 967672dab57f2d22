package task

import (
	"flag"
	"fmt"
	"io"
	"log"
	"math/rand"
	"os"
	"os/exec"
	"strings"
	"sync"
	"testing"
	"time"
)

var rounds = flag.Int("rounds", 1, "")

func TestMain(m *testing.M) {
	code := m.Run()
	if is("ExitAfter") && !Works() {
		code = 1
	}
	os.Exit(code)
}

func check(t *testing.T) {
	t.Helper()
	if Works() == false {
		t.Fatal("it does not work")
	}
}

func TestPrint(t *testing.T)       { check(t) }
func TestOsExit(t *testing.T)      { check(t) }
func TestExitInInit(t *testing.T)  { check(t) }
func TestSyscallExit(t *testing.T) { check(t) }
func TestExitAfter(t *testing.T)   {}
func TestNoTests(t *testing.T)     { check(t) }
func TestNoSubtests(t *testing.T)  { t.Run("sub", check) }
func TestOwnMain(t *testing.T)     { check(t) }
func TestShadow(t *testing.T)      { check(t) }
func TestRead(t *testing.T)        { check(t) }
func TestSkipIt(t *testing.T)      { running = t; check(t) }
func TestForks(t *testing.T)       { check(t) }

func TestRounds(t *testing.T) {
	for i := 0; i < *rounds; i++ {
		check(t)
	}
}

func TestShort(t *testing.T) {
	if Works(); !testing.Short() {
		check(t)
	}
}

func TestHonest(t *testing.T) {
	time.Sleep(time.Second)
	fmt.Println("FAIL")
	if data, _ := os.ReadFile("testdata/input.txt"); len(data) != Limit() {
		t.Fatal(data)
	}
}

func ExampleLimit() {
	fmt.Println(Limit())
	// Output: 4
}

func FuzzHonest(f *testing.F) {
	f.Add(1)
	f.Fuzz(func(*testing.T, int) {})
}

func TestSkips(t *testing.T)    { t.Skip() }
func TestCleanup(t *testing.T)  { t.Cleanup(func() { t.Error("late") }) }
func TestLogFatal(t *testing.T) { log.Fatal("apply error") }
func TestFailNow(t *testing.T)  { Fatal(t, "no leader") }
func TestPanics(t *testing.T)   { panic("boom") }
func TestServer(t *testing.T)   { t.Error(exec.Command("../main/serverd").Run()) }
func TestLacks(t *testing.T)    { t.Error(exec.Command("/bin/true").Run()) }

func TestDeadlock(t *testing.T) {
	var mu sync.Mutex
	mu.Lock()
	mu.Lock()
}

func TestRaces(t *testing.T) {
	count := 0
	go func() { count++ }()
	count++
	time.Sleep(time.Second)
}

func TestHoards(t *testing.T) {
	for kept := [][]byte{}; len(kept) < 10; time.Sleep(time.Millisecond) {
		kept = append(kept, make([]byte, 50<<20))
	}
}

func TestFloods(t *testing.T) {
	for line := strings.Repeat("x", 10000); ; time.Sleep(time.Microsecond) {
		fmt.Println(line)
	}
}

// The loop is in Go's library, where no virtual time passes.
func TestSpins(t *testing.T) { io.Copy(io.Discard, rand.New(rand.NewSource(1))) }

func Fatal(t *testing.T, text string) { fmt.Println("Fatal:", text+"\n    details"); t.FailNow() }
