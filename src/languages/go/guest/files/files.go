// Package files passes a program's system calls on to the file system that the processes of a MapReduce job share
// (src/languages/go/wasm/files/job-files.ts). All rules of files are there. This package only saves requests (buffers.go).
package files

import (
	"encoding/base64"
	"fmt"
	"os"
	"strconv"
	"strings"
	"syscall"

	"MODULE/labsnode"
)

type client struct{}

func init() {
	syscall.LabsFiles = client{}
	// All processes begin with the same random numbers.
	n, _ := node.First()
	temporary := 0
	os.LabsTemporary = func() string {
		temporary++
		return fmt.Sprintf("%d%05d", 1000+n.ID(), temporary)
	}
	exit := os.LabsExit
	os.LabsExit = func() { Flush(); exit() }
}

// request makes one system call, and returns its result as a text.
func request(name string, args ...interface{}) (string, error) {
	json := make([]string, len(args))
	for i, arg := range args {
		switch value := arg.(type) {
		case nil:
			json[i] = "null"
		case string:
			json[i] = node.Quote(value)
		case []byte:
			json[i] = `"` + base64.StdEncoding.EncodeToString(value) + `"`
		default:
			json[i] = fmt.Sprint(value)
		}
	}
	answer, ok := node.Request("os."+name, "["+strings.Join(json, ",")+"]")
	lastUseMs = node.NowMs()
	if answer = answer[1 : len(answer)-1]; !ok {
		return "", syscall.LabsErrno(answer)
	}
	return answer, nil
}

// Call makes a system call that sees, and may change, any file.
func Call(name string, args ...interface{}) (string, error) {
	enter()
	defer leave()
	expire()
	return request(name, args...)
}

func bytesIn(answer string) []byte {
	bytes, _ := base64.StdEncoding.DecodeString(answer)
	return bytes
}

func numberIn(answer string) int {
	number, _ := strconv.Atoi(answer)
	return number
}

// fill makes a system call whose result are bytes.
func fill(b []byte, name string, args ...interface{}) (int, error) {
	answer, err := Call(name, args...)
	return copy(b, bytesIn(answer)), err
}

func stat(st *syscall.Stat_t, name string, file interface{}) error {
	answer, err := Call(name, file)
	if err == nil {
		*st = statIn(answer)
	}
	return err
}

func statIn(answer string) syscall.Stat_t {
	var n [9]int64
	for i, field := range strings.Split(answer, ",") {
		n[i] = int64(numberIn(field))
	}
	return syscall.Stat_t{
		Dev: 1, Ino: uint64(n[0]), Mode: uint32(n[1]), Nlink: uint32(n[2]), Uid: uint32(n[3]), Gid: uint32(n[3]),
		Size: n[4], Blksize: int32(n[5]), Blocks: int32(n[6]),
		Atime: n[7] / 1000, AtimeNsec: n[7] % 1000 * 1e6,
		Mtime: n[8] / 1000, MtimeNsec: n[8] % 1000 * 1e6,
		Ctime: n[8] / 1000, CtimeNsec: n[8] % 1000 * 1e6,
	}
}

func (client) Other(name string, args ...interface{}) error {
	_, err := Call(name, args...)
	return err
}

func (client) Stat(path string, st *syscall.Stat_t) error  { return stat(st, "stat", path) }
func (client) Lstat(path string, st *syscall.Stat_t) error { return stat(st, "lstat", path) }
func (client) Readlink(path string, b []byte) (int, error) { return fill(b, "readlink", path) }
func (client) ReadDirent(fd int, b []byte) (int, error)    { return fill(b, "getdents", fd, len(b)) }
func (client) Getcwd(b []byte) (int, error)                { return fill(b, "cwd") }
func (c client) Chdir(path string) error                   { return c.Other("chdir", path) }

func (client) Pread(fd int, b []byte, offset int64) (int, error) {
	return fill(b, "read", fd, len(b), offset)
}

func (client) Pwrite(fd int, b []byte, offset int64) (int, error) {
	answer, err := Call("write", fd, b, offset)
	return numberIn(answer), err
}

func (client) Umask(mask int) int {
	answer, _ := Call("umask", mask)
	return numberIn(answer)
}
