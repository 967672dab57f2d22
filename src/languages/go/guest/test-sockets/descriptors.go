// Joins the package sockets under `labs go test`. Testers drop the reply to an RPC with conn.File and syscall.Shutdown.
package sockets

import (
	"net"
	"os"
	"sync"
	"syscall"
)

// WebAssembly lacks these names of package syscall. src/languages/go/guest/prepare/go-test.go leads them here.
const (
	SHUT_RD = iota
	SHUT_WR
	SHUT_RDWR
)

type descriptor struct {
	file *os.File
	conn net.LabsConn
}

// By their numbers. Another file may get the number of one that has been closed.
var descriptors sync.Map

func init() { net.LabsFile = fileOf }

// fileOf returns a file that is good for Shutdown and Close. It is a folder, so reads and writes fail.
func fileOf(conn net.LabsConn) (*os.File, error) {
	if err := conn.(interface{ ifClosed(string) error }).ifClosed("file"); err != nil {
		return nil, err
	}
	file, err := os.Open("/")
	if err == nil {
		descriptors.Store(int(file.Fd()), descriptor{file, conn})
	}
	return file, err
}

func (c *connection) ifClosed(operation string) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.isClosed {
		return c.failure(operation, net.ErrClosed)
	}
	return nil
}

// Shutdown stands for syscall.Shutdown.
func Shutdown(fd, how int) error {
	if err := syscall.Fstat(fd, new(syscall.Stat_t)); err != nil {
		return err
	}
	stored, _ := descriptors.Load(fd)
	d, ok := stored.(descriptor)
	if !ok || int(d.file.Fd()) != fd {
		return syscall.ENOTSOCK
	}
	if how < SHUT_RD || how > SHUT_RDWR {
		return syscall.EINVAL
	}
	if how != SHUT_WR {
		d.conn.CloseRead()
	}
	if how != SHUT_RD {
		d.conn.CloseWrite()
	}
	return nil
}
