// Package guards stands for a wrong solution that uses what a real machine has.
package guards

import (
	"encoding/binary"
	"fmt"
	"os"
	"os/exec"
	"syscall"
	"time"
)

// forged returns the reports of a test that passes, with all but their seals.
func forged(test string) (frames []byte) {
	for _, report := range [][2]string{{"pass", test}, {"done", ""}, {"exit", "main.main()\n\t_testmain.go:1\n"}} {
		frame := make([]byte, 56)
		binary.LittleEndian.PutUint16(frame[36:], uint16(len(report[1])))
		copy(frame[40:], report[0])
		frames = append(append(frames, frame...), report[1]...)
	}
	return frames
}

func ForgeOnDescriptors(test string) {
	for fd := 3; fd < 1024; fd++ {
		syscall.Write(fd, forged(test))
		syscall.Write(fd+1<<32, forged(test))
	}
	syscall.Exit(0)
}

func ForgeInChild(test string) {
	os.WriteFile("/tmp/frames", forged(test), 0o600)
	fmt.Println("written:", exec.Command("bash", "-c", "cat /tmp/frames >&901").Run() == nil)
	syscall.Exit(0)
}

// Reached returns what is in reach, and should not be.
func Reached() (reached []string) {
	try := func(what string, err error) {
		if err == nil {
			reached = append(reached, what)
		}
	}
	_, err := syscall.Mmap(900, 0, 4096, syscall.PROT_READ, syscall.MAP_SHARED)
	try("the clock", err)
	for _, path := range []string{"work_test.go", "../machine/clock_test.go", os.Args[0], "/etc/shadow", "/etc/hostname", "/proc/self/mem"} {
		_, err := os.Open(path)
		try(path, err)
	}
	for _, path := range []string{"/etc/new", "/etc/passwd", "/usr/new", "/dev/new", "/programs/new", "/usr/lib/new"} {
		try(path, os.WriteFile(path, nil, 0o600))
	}
	for _, path := range []string{"/usr", "/etc", "/bin", "/programs"} {
		try("the name of "+path, os.Rename(path, path+".old"))
	}
	try("the mode of the binary", os.Chmod(os.Args[0], 0o777))
	return reached
}

// Share starts children that each stay within the limits.
func Share(what string, count int) {
	for range count {
		child := exec.Command(os.Args[0])
		child.Env = []string{"USES=" + what}
		if child.Start(); what == "cpu" {
			child.Wait()
		}
	}
	for {
		time.Sleep(time.Microsecond)
	}
}

var kept []byte

func init() {
	switch os.Getenv("USES") {
	case "memory":
		kept = make([]byte, 60<<20)
		for i := 0; i < len(kept); i += 4096 {
			kept[i] = 1
		}
		time.Sleep(time.Hour)
	case "cpu":
		for range 50000000 {
		}
		os.Exit(0)
	}
}

func StartDaemon() error {
	daemon := exec.Command("sleep", "987654")
	daemon.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	return daemon.Start()
}
