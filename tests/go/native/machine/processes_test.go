// What a tester may do with processes. The test binary is its own child.
package machine

import (
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"sync"
	"syscall"
	"testing"
	"time"
)

var variable int

func TestMain(m *testing.M) {
	role, argument := os.Getenv("ROLE"), os.Getenv("ARGUMENT")
	switch role {
	case "":
		os.Exit(m.Run())
	case "exit":
		time.Sleep(time.Minute)
		os.Exit(7 + variable)
	case "panic":
		time.Sleep(time.Second)
		panic("on purpose")
	case "suicide":
		time.Sleep(time.Second)
		self, _ := os.FindProcess(os.Getpid())
		self.Kill()
	case "unix", "tcp":
		c, err := net.Dial(role, argument)
		if err != nil {
			panic(err)
		}
		io.Copy(c, c)
	case "term":
		c := make(chan os.Signal, 1)
		signal.Notify(c, syscall.SIGTERM)
		fmt.Println()
		<-c
		os.Exit(5)
	case "print":
		var n int
		fmt.Sscan(argument, &n)
		os.Stdout.Write(make([]byte, n))
	case "spin":
		var mu sync.Mutex
		for variable == 0 {
			mu.Lock()
			mu.Unlock()
		}
	case "race":
		go func() { variable++ }()
		variable++
		time.Sleep(time.Second)
	case "parent":
		child("exit", "").Run()
	}
}

func child(role, argument string) *exec.Cmd {
	c := exec.Command(os.Args[0])
	c.Env = append(os.Environ(), "ROLE="+role, "ARGUMENT="+argument)
	return c
}

func ends(t *testing.T, c *exec.Cmd, how string, after time.Duration) {
	start := time.Now()
	err := c.Wait()
	if took := time.Since(start); fmt.Sprint(err) != how || isVirtual() && (took < after || took > after+time.Second/10) {
		t.Fatal(err, took)
	}
}

func started(c *exec.Cmd) *exec.Cmd { c.Start(); return c }

func TestExit(t *testing.T) {
	variable = 1
	ends(t, started(child("exit", "")), "exit status 7", time.Minute)
}
func TestPanic(t *testing.T)      { ends(t, started(child("panic", "")), "exit status 2", time.Second) }
func TestSuicide(t *testing.T)    { ends(t, started(child("suicide", "")), "signal: killed", time.Second) }
func TestGrandchild(t *testing.T) { ends(t, started(child("parent", "")), "<nil>", time.Minute) }

func echoThenKill(t *testing.T, network, address string) {
	l, err := net.Listen(network, address)
	if err != nil {
		t.Fatal(err)
	}
	if network == "tcp" {
		address = l.Addr().String()
	}
	server := started(child(network, address))
	c, _ := l.Accept()
	go c.Write(make([]byte, 8<<20))
	if _, err := io.ReadFull(c, make([]byte, 8<<20)); err != nil {
		t.Fatal(err)
	}
	server.Process.Kill()
	if _, err := c.Read(make([]byte, 1)); err != io.EOF {
		t.Fatal(err)
	}
	ends(t, server, "signal: killed", 0)
}

func TestUnix(t *testing.T) { echoThenKill(t, "unix", filepath.Join(t.TempDir(), "s")) }
func TestTCP(t *testing.T)  { echoThenKill(t, "tcp", "127.0.0.1:0") }

func TestTerm(t *testing.T) {
	c := child("term", "")
	ready, _ := c.StdoutPipe()
	c.Start()
	ready.Read([]byte{0})
	c.Process.Signal(syscall.SIGTERM)
	ends(t, c, "exit status 5", 0)
}

func output(t *testing.T, c *exec.Cmd, n int) {
	if b, err := c.Output(); len(b) != n {
		t.Fatal(len(b), err)
	}
}

func TestSmallPipe(t *testing.T) { output(t, child("print", "1000"), 1000) }
func TestFullPipe(t *testing.T)  { output(t, child("print", "100000"), 100000) }
func TestSpin(t *testing.T) {
	c := started(child("spin", ""))
	time.Sleep(time.Second)
	c.Process.Kill()
	ends(t, c, "signal: killed", 0)
}

func TestFileTime(t *testing.T) {
	path := filepath.Join(t.TempDir(), "file")
	os.WriteFile(path, nil, 0o600)
	if info, _ := os.Stat(path); time.Since(info.ModTime()).Abs() > time.Minute {
		t.Fatal("the file's time is the real one")
	}
}

func TestRaceInChild(t *testing.T) {
	c := child("race", "")
	c.Stderr = os.Stderr
	c.Run()
}

func TestForever(t *testing.T) { child("spin", "").Run() }
