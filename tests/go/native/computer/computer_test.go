// Package computer has habits that work on any ordinary computer, two that meet a limit, and three that end as if by a signal.
package computer

import (
	"fmt"
	"mime"
	"os"
	"os/exec"
	"os/user"
	"strings"
	"syscall"
	"testing"
	"time"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestOneFileSystem(t *testing.T) {
	must(t, os.WriteFile("/tmp/draft", nil, 0o600))
	must(t, os.Rename("/tmp/draft", "final"))
	must(t, os.Link("final", "/var/tmp/backup"))
}

// A second run fails if the first one's folder is left.
func TestAboveModule(t *testing.T) { must(t, os.Mkdir("../../logs", 0o700)) }

func TestUser(t *testing.T) {
	me, err := user.Current()
	must(t, err)
	if me.Username != "student" || me.HomeDir != os.Getenv("HOME") {
		t.Fatal(me)
	}
	_, err = user.LookupGroupId(me.Gid)
	must(t, err)
	must(t, os.WriteFile(me.HomeDir+"/notes", nil, 0o600))
}

func TestMimeType(t *testing.T) {
	if found := mime.TypeByExtension(".md"); !strings.HasPrefix(found, "text/markdown") {
		t.Fatal(found)
	}
}

func TestManyProcesses(t *testing.T) {
	for range 140 {
		must(t, exec.Command("sleep", "600").Start())
	}
	time.Sleep(time.Hour)
}

func TestLargeFiles(t *testing.T) {
	for i := range 2 {
		file, err := os.Create(fmt.Sprint("/part-", i))
		must(t, err)
		must(t, syscall.Fallocate(int(file.Fd()), 0, 0, 520<<20))
	}
	time.Sleep(time.Hour)
}

func TestExitLikeSignal(t *testing.T) {
	os.Exit(137)
}

func TestSystemCallExit(t *testing.T) {
	syscall.Exit(143)
}

func TestWaits(t *testing.T) {
	time.Sleep(time.Hour)
}

func TestOwnSignal(t *testing.T) {
	syscall.Kill(syscall.Getpid(), syscall.SIGKILL)
}

func TestDeadlock(t *testing.T) {
	select {}
}
