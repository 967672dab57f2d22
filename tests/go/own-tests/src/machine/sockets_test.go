// Package machine has tests whose output is the same on a real machine.
package machine

import (
	"errors"
	"io"
	"net"
	"os"
	"path/filepath"
	"testing"
	"time"
)

func TestTCP(t *testing.T) {
	listener, _ := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	listener.SetDeadline(time.Now().Add(10 * time.Millisecond))
	_, err := listener.Accept()
	t.Log(errors.Is(err, os.ErrDeadlineExceeded), listener.SetDeadline(time.Time{}))
	dialed, _ := net.Dial("tcp", listener.Addr().String())
	near := dialed.(*net.TCPConn)
	far, _ := listener.AcceptTCP()
	t.Log(near.SetNoDelay(true), near.SetKeepAlive(true), far.SetReadBuffer(1<<16))
	go func() {
		io.Copy(far, far)
		far.Close()
	}()
	near.Write([]byte("echo"))
	near.CloseWrite()
	echo, err := io.ReadAll(near)
	t.Log(string(echo), err, listener.Close(), errors.Is(listener.Close(), net.ErrClosed))
}

func TestAddressesAndErrors(t *testing.T) {
	address, _ := net.ResolveTCPAddr("tcp4", "localhost:0")
	listener, _ := net.ListenTCP("tcp", address)
	near, _ := net.Dial("tcp", listener.Addr().String())
	far, _ := listener.Accept()
	local := near.LocalAddr().String()
	t.Log(address, local == far.RemoteAddr().String(), local == far.LocalAddr().String())
	near.SetWriteDeadline(time.Now())
	_, err := near.Write([]byte("late"))
	t.Log(errors.Is(err, os.ErrDeadlineExceeded), listener.Close())
	_, err = net.Dial("tcp", listener.Addr().String())
	t.Log(errors.Unwrap(err))
}

func TestFileOfASocket(t *testing.T) {
	path := filepath.Join(t.TempDir(), "s")
	listener, _ := net.Listen("unix", path)
	_, err := os.Stat(path)
	t.Log(err, listener.Close())
	_, err = net.Dial("unix", path)
	t.Log(errors.Unwrap(err))
}

func TestAnyAddress(t *testing.T) {
	listener, _ := net.Listen("tcp", "0.0.0.0:0")
	defer listener.Close()
	t.Log(listener.(*net.TCPListener).Addr().(*net.TCPAddr).IP.IsUnspecified())
}

func TestUnix(t *testing.T) {
	address := &net.UnixAddr{Net: "unix", Name: filepath.Join(t.TempDir(), "s")}
	listener, _ := net.Listen("unix", address.Name)
	defer listener.Close()
	near, _ := net.DialUnix("unix", nil, address)
	far, _ := listener.(*net.UnixListener).AcceptUnix()
	near.CloseWrite()
	_, err := far.Read(make([]byte, 1))
	count, _ := far.Write([]byte("still open"))
	t.Log(err, count)
}

func TestWriteToClosedEnd(t *testing.T) {
	listener, _ := net.Listen("tcp", "127.0.0.1:0")
	defer listener.Close()
	near, _ := net.Dial("tcp", listener.Addr().String())
	far, _ := listener.Accept()
	far.Close()
	_, err := near.Write([]byte("lost"))
	t.Log(err)
	for tries := 0; err == nil && tries < 1000; tries++ {
		time.Sleep(time.Millisecond)
		_, err = near.Write([]byte("lost"))
	}
	t.Log(err != nil)
}

func TestLoopbackAddresses(t *testing.T) {
	second, err := net.Listen("tcp", "127.0.0.2:0")
	if err != nil {
		t.Skip("this system has one loopback address")
	}
	defer second.Close()
	_, port, _ := net.SplitHostPort(second.Addr().String())
	third, err := net.Listen("tcp", "127.0.0.3:"+port)
	t.Log(err)
	defer third.Close()
	near, _ := net.Dial("tcp", "127.0.0.3:"+port)
	far, _ := third.Accept()
	t.Log(near.RemoteAddr().(*net.TCPAddr).IP, far.LocalAddr().(*net.TCPAddr).IP)
}
