// Tries what every run needs of Linux (labsCreateRun in ../runtime), and prints the first thing that is missing
// (src/languages/go/build/native/probe-host.ts). It imports little, so that it compiles quickly.
package main

import (
	"runtime"
	"syscall"
	"unsafe"
)

func main() { syscall.Write(1, []byte(firstLack())) }

func firstLack() string {
	memfdCreate := map[string]uintptr{"amd64": 319, "arm64": 279}[runtime.GOARCH]
	name := []byte("labs\x00")
	fd, _, errno := syscall.Syscall(memfdCreate, uintptr(unsafe.Pointer(&name[0])), 0, 0)
	if errno != 0 {
		return "it needs the system call memfd_create, which fails here: " + errno.Error()
	}
	const lastDescriptor = 904
	if syscall.Dup3(int(fd), lastDescriptor, 0) != nil {
		return "it needs a limit of 1,024 open files (ulimit -Hn)"
	}
	if syscall.Stat("/proc/self/fd/904", new(syscall.Stat_t)) != nil {
		return "it needs /proc"
	}
	return ""
}
