package machine

import (
	"bufio"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"
)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestFixture(t *testing.T) {
	_, file, _, _ := runtime.Caller(0)
	_, err := os.ReadFile(filepath.Join(filepath.Dir(file), "testdata", "fruit.txt"))
	check(t, err)
}

// It fails if it meets another run, or what one has left.
func TestFixedNames(t *testing.T) {
	for _, folder := range []string{"left", "/tmp/labs-left", "/var/tmp/labs-left"} {
		check(t, os.Mkdir(folder, 0))
	}
	for network, address := range map[string]string{"tcp": "127.0.0.1:29473", "unix": "/var/tmp/labs-left.sock"} {
		listener, err := net.Listen(network, address)
		check(t, err)
		defer listener.Close()
		client, err := net.Dial(network, strings.Replace(address, "127.0.0.1", "localhost", 1))
		check(t, err)
		if got := client.RemoteAddr().String(); got != address {
			t.Fatal(got)
		}
		fmt.Println(client.LocalAddr())
	}
	for range 300000 {
		time.Sleep(time.Microsecond)
	}
}

func TestDatagrams(t *testing.T) {
	server, err := net.ListenPacket("udp", "127.0.0.1:0")
	check(t, err)
	client, err := net.Dial("udp", server.LocalAddr().String())
	check(t, err)
	client.Write([]byte{1})
	_, from, err := server.ReadFrom([]byte{0})
	check(t, err)
	server.WriteTo([]byte{2}, from)
	_, err = client.Read([]byte{0})
	check(t, err)
}

func TestFilter(t *testing.T) {
	if text, err := exec.Command("sort", "testdata/fruit.txt").Output(); string(text) != "pear\n" {
		t.Fatal(text, err)
	}
}

func TestPipe(t *testing.T) {
	r, w, _ := os.Pipe()
	later(func() { fmt.Fprintln(w, "hello") })
	if line, _ := bufio.NewReader(r).ReadString('\n'); line != "hello\n" {
		t.Fatal(line)
	}
}

// The tests below need the real clock.

func TestShell(t *testing.T) { check(t, exec.Command("sh", "-c", "test -f testdata/fruit.txt").Run()) }

func TestRandomDevice(t *testing.T) {
	_, err := os.Open("/dev/urandom")
	check(t, err)
}

// A process on the virtual clock has an id that Linux never gives.
func isVirtual() bool { return os.Getpid() > 1<<22 }

func TestSkipsVirtually(t *testing.T) {
	t.Run("sub", func(t *testing.T) {
		if isVirtual() {
			t.Skip()
		}
		t.Fatal("it does not work")
	})
}

// The number of a pipe's inode is the kernel's choice.
func TestDoesNotReplay(t *testing.T) {
	var pipe syscall.Stat_t
	end, _, _ := os.Pipe()
	syscall.Fstat(int(end.Fd()), &pipe)
	if isVirtual() {
		time.Sleep(time.Duration(pipe.Ino%1000000) * time.Microsecond)
		t.Fail()
	}
}

// PORT is that of a server which the caller has started on loopback.
func TestOtherServer(t *testing.T) {
	_, err := net.Dial("tcp", "127.0.0.1:"+os.Getenv("PORT"))
	check(t, err)
}

func TestBlocking(t *testing.T) {
	ends := make([]int, 2)
	syscall.Pipe(ends)
	time.AfterFunc(time.Millisecond, func() { syscall.Write(ends[1], []byte{1}) })
	syscall.Read(ends[0], []byte{0})
}
