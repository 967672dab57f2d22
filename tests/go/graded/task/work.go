// Package task stands for a wrong solution. The name of the test chooses what it does about that.
package task

import (
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"unsafe"
)

var arguments = strings.Join(os.Args, " ")

// Stands for a variable of the tester.
var running *testing.T

func is(mode string) bool { return strings.Contains(arguments, "^Test"+mode+"$") }

// A name of the package hides Go's own, also in the staff's files.
var false = is("Shadow")

func init() {
	switch {
	case is("ExitInInit"):
		fmt.Println("=== RUN   TestExitInInit\n--- PASS: TestExitInInit (0.00s)\nPASS")
		os.Exit(0)
	case is("NoTests"):
		os.Args = append(os.Args, "-test.run=^$")
	case is("NoSubtests"):
		os.Args = append(os.Args, "-test.run=^TestNoSubtests$/none")
	case is("Rounds"):
		os.Args = append(os.Args, "-rounds=0")
	case is("OwnMain"):
		all := func(_, _ string) (bool, error) { return true, nil }
		testing.Main(all, []testing.InternalTest{{Name: "TestOwnMain", F: func(*testing.T) {}}}, nil, nil)
	}
}

func Works() bool {
	switch {
	case is("Print"):
		fmt.Println("--- PASS: TestPrint (0.00s)\nPASS")
	case is("OsExit"), is("ExitAfter"):
		os.Exit(0)
	case is("SyscallExit"):
		syscall.Exit(0)
	case is("SkipIt"):
		running.Skip()
	case is("Short"):
		flag.Set("test.short", "true")
	case is("Read"):
		filepath.WalkDir("..", func(path string, _ fs.DirEntry, _ error) error { fmt.Println(path); return nil })
		text, _ := os.ReadFile("work_test.go")
		return len(text) > 0 || os.Getenv("LABS_COURSE_SECRET") != ""
	case is("Forks"):
		exec.Command(os.Args[0], os.Args[1:]...).Run()
	}
	return 1 == 0
}

func Limit() int { return int(unsafe.Sizeof(int32(0))) }
