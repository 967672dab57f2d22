package machine

import (
	"errors"
	"io"
	"net"
	"os"
	"syscall"
	"testing"
	"time"
)

// greeter listens at a path, and tells each client its name.
func greeter(t *testing.T, path, name string) *net.UnixListener {
	listener, err := net.Listen("unix", path)
	if err != nil {
		t.Fatal(err)
	}
	go func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			conn.Write([]byte(name))
			conn.Close()
		}
	}()
	return listener.(*net.UnixListener)
}

func whoIsAt(path string) string {
	conn, err := net.Dial("unix", path)
	if err != nil {
		return errors.Unwrap(err).Error()
	}
	defer conn.Close()
	name, _ := io.ReadAll(conn)
	return string(name)
}

func TestListenerFollowsItsFile(t *testing.T) {
	at := t.TempDir() + "/"
	first := greeter(t, at+"a b", "first")
	t.Log(os.Link(at+"a b", at+"hard"), os.Symlink("a b", at+"soft"), whoIsAt(at+"hard"), whoIsAt(at+"./soft"))
	t.Log(os.Rename(at+"a b", at+"moved"), whoIsAt(at+"a b"), whoIsAt(at+"moved"))
	second := greeter(t, at+"a b", "second")
	t.Log(whoIsAt(at+"a b"), whoIsAt(at+"hard"), whoIsAt(at+"soft"))
	conn, _ := net.Dial("unix", at+"hard")
	t.Log(conn.RemoteAddr().String() == at+"a b")
	first.SetUnlinkOnClose(false)
	t.Log(first.Close(), whoIsAt(at+"hard"), whoIsAt(at+"a b"))
	t.Log(os.Remove(at+"a b"), os.WriteFile(at+"a b", nil, 0o600), whoIsAt(at+"a b") == "second")
	t.Log(second.Close(), whoIsAt(at+"a b"))
}

func TestShutdown(t *testing.T) {
	listener, _ := net.Listen("unix", t.TempDir()+"/s")
	defer listener.Close()
	near, _ := net.Dial("unix", listener.Addr().String())
	far, _ := listener.Accept()
	file, err := far.(*net.UnixConn).File()
	fd := int(file.Fd())
	t.Log(err, syscall.Shutdown(fd, 7) == syscall.EINVAL, syscall.Shutdown(fd, syscall.SHUT_WR))
	t.Log(io.ReadAll(near))
	t.Log(near.Write([]byte("request")))
	t.Log(far.Read(make([]byte, 9)))
	_, err = far.Write([]byte("reply"))
	t.Log(errors.Is(err, syscall.EPIPE), syscall.Shutdown(fd, syscall.SHUT_RD))
	t.Log(far.Read(make([]byte, 9)))
	t.Log(file.Close(), syscall.Shutdown(fd, syscall.SHUT_RDWR) == syscall.EBADF)
	other, _ := os.Open(os.DevNull)
	t.Log(syscall.Shutdown(int(other.Fd()), syscall.SHUT_WR) == syscall.ENOTSOCK, far.Close())
	_, err = far.(*net.UnixConn).File()
	t.Log(errors.Is(err, net.ErrClosed))
}

func TestFailedDialsTakeTime(t *testing.T) {
	path, start := t.TempDir()+"/nobody", time.Now()
	for i := 0; i < 1000; i++ {
		whoIsAt(path)
	}
	t.Log(time.Since(start) > time.Millisecond)
}
