package machine

import (
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"syscall"
	"testing"
	"time"
)

func listenAt(t *testing.T, port int) *net.TCPListener {
	listener, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: port})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { listener.Close() })
	return listener
}

func dialTo(t *testing.T, listener net.Listener) net.Conn {
	conn, err := net.DialTimeout("tcp", listener.Addr().String(), time.Second)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })
	return conn
}

func TestBacklog(t *testing.T) {
	listener := listenAt(t, 0)
	for i := 0; i < 300; i++ {
		dialTo(t, listener)
	}
}

func TestNeighbouringPorts(t *testing.T) {
	var ports []int
	for i := 0; i < 20; i++ {
		ports = append(ports, listenAt(t, 0).Addr().(*net.TCPAddr).Port)
	}
	for _, port := range ports {
		for _, offset := range []int{-1, 1, 2, 100, 1000} {
			listenAt(t, port+offset)
		}
	}
}

// The size of each read would show data that arrives late.
func TestSmallWrites(t *testing.T) {
	listener := listenAt(t, 0)
	near := dialTo(t, listener)
	far, _ := listener.Accept()
	for _, count := range []int{1, 1, 100, 1, 500} {
		for i := 0; i < count; i++ {
			fmt.Fprint(near, "a")
			(&net.Buffers{{'b'}, {'c'}}).WriteTo(near)
		}
		if size, err := far.Read(make([]byte, 4096)); size != 3*count {
			t.Fatal(size, err)
		}
		fmt.Fprint(far, "ok")
		io.ReadFull(near, make([]byte, 2))
	}
}

func TestUnreadWrites(t *testing.T) {
	conn := dialTo(t, listenAt(t, 0))
	conn.SetDeadline(time.Now().Add(100 * time.Millisecond))
	for i := 0; i < 1000; i++ {
		conn.Write(make([]byte, 16<<10))
	}
}

func TestAsksForInterrupt(t *testing.T) {
	signal.Notify(make(chan os.Signal, 1), os.Interrupt, syscall.SIGTERM)
}

func awaitSignal(wanted ...os.Signal) {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, wanted...)
	exec.Command("sort").Run()
	<-signals
}

func TestChildSignal(t *testing.T) { awaitSignal(syscall.SIGCHLD) }
func TestAnySignal(t *testing.T)   { awaitSignal() }

func TestWithinModule(t *testing.T) {
	for _, path := range []string{"..", "../go.mod", "testdata/../../machine/./testdata//fruit.txt", os.TempDir()} {
		whole, _ := filepath.Abs(path)
		if _, err := filepath.EvalSymlinks(whole); err != nil {
			t.Error(err)
		}
		if _, err := os.Stat(path); err != nil {
			t.Error(err)
		}
	}
}

func TestAboveModule(t *testing.T)  { os.ReadDir("../..") }
func TestBesideModule(t *testing.T) { os.Stat("../../tmp") }

func TestBesideModuleByWholePath(t *testing.T) {
	path, _ := filepath.Abs("../../fixtures")
	os.Stat(path)
}

func TestFilterBesideModule(t *testing.T) {
	cat := exec.Command("cat", "../fixtures")
	cat.Dir = ".."
	cat.Run()
}

func TestPathInOption(t *testing.T) {
	if err := exec.Command("sort", "--output="+t.TempDir()+"/sorted").Run(); err != nil {
		t.Fatal(err)
	}
}

func TestDate(t *testing.T) {
	if day := time.Now().Format(time.DateOnly); day < "2026-01-01" || day > "2026-02-11" {
		t.Fatal("docs/reference/machines.md does not have the date", day)
	}
}
