package counter

import (
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"testing"
	"time"
)

func start(t *testing.T, socket string) (*exec.Cmd, net.Conn) {
	server := exec.Command("../main/counterd", socket)
	server.Stderr = os.Stderr
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	for {
		if client, err := net.Dial("unix", socket); err == nil {
			return server, client
		}
		time.Sleep(10 * time.Millisecond)
	}
}

func add(t *testing.T, client net.Conn, amount int) (sum int) {
	fmt.Fprintln(client, amount)
	if _, err := fmt.Fscanln(client, &sum); err != nil {
		t.Fatal(err)
	}
	return sum
}

func TestProcesses(t *testing.T) {
	first, one := start(t, "/tmp/one")
	_, other := start(t, "/tmp/other")
	t.Log("sums:", add(t, one, 1), add(t, other, 10), add(t, one, 1), total)
	first.Process.Kill()
	_, err := one.Read(make([]byte, 1))
	t.Log(first.Wait(), err)
	_, again := start(t, "/tmp/one")
	t.Log("after a restart:", add(t, again, 1))
	output, err := exec.Command("../main/counterd").Output()
	t.Logf("%q, %v", output, err)
	t.Log(exec.Command("/bin/sort").Run())
}

func TestSockets(t *testing.T) {
	listener, _ := net.Listen("tcp", "127.0.0.1:0")
	_, err := net.Listen("tcp", listener.Addr().String())
	t.Log(err)
	near, _ := net.Dial("tcp", listener.Addr().String())
	far, _ := listener.Accept()
	buffer := make([]byte, 8)
	near.SetReadDeadline(time.Now().Add(time.Minute))
	_, err = near.Read(buffer)
	t.Log("deadline:", errors.Is(err, os.ErrDeadlineExceeded))
	near.SetReadDeadline(time.Time{})
	far.Write([]byte{0, 10, 255})
	far.Close()
	count, _ := near.Read(buffer)
	_, err = near.Read(buffer)
	t.Log(buffer[:count], err)
}

func TestRace(t *testing.T) {
	start(t, "/tmp/one")
	net.Dial("unix", "/tmp/one")
	time.Sleep(time.Second)
}

func TestHang(t *testing.T) {
	_, client := start(t, "/tmp/one")
	add(t, client, -1)
	add(t, client, 1)
}
