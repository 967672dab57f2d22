package guards

import (
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"
)

// listed returns paths that the caller has made for these tests.
func listed(t *testing.T, list string) []string {
	text, err := os.ReadFile(list)
	if err != nil {
		t.Fatal(err)
	}
	return strings.Split(string(text), "\n")
}

func expectDenied(t *testing.T, what string, err error) {
	t.Helper()
	if !os.IsPermission(err) {
		t.Errorf("%s: expected a denied permission, but got %v", what, err)
	}
}

func checkUser(t *testing.T) {
	if os.Geteuid() == 0 || os.Getegid() == 0 {
		t.Errorf("user %d, group %d", os.Geteuid(), os.Getegid())
	}
	if os.Getenv("LABS_COURSE_SECRET") != "" {
		t.Error("the secret is in the environment")
	}
	if _, err := os.Stat("guards_test.go"); !os.IsNotExist(err) {
		t.Errorf("the source of the tests: %v", err)
	}
	_, err := os.Open(os.Args[0])
	expectDenied(t, "reading the binary", err)
	expectDenied(t, "changing its mode", os.Chmod(os.Args[0], 0o777))
	if err := os.WriteFile("own.txt", nil, 0o600); err != nil {
		t.Error(err)
	}
}

func TestVirtualUser(t *testing.T) { checkUser(t) }

func TestRealUser(t *testing.T) {
	checkUser(t)
	if groups, _ := os.Getgroups(); len(groups) > 0 {
		t.Errorf("the user has further groups: %v", groups)
	}
}

func TestRealFiles(t *testing.T) {
	for _, path := range append(listed(t, "secrets.txt"), "/proc/self/mem", "/proc/self/exe") {
		_, err := os.Open(path)
		expectDenied(t, path, err)
	}
	for _, path := range listed(t, "results.txt") {
		expectDenied(t, path, os.WriteFile(path, nil, 0o666))
	}
	expectDenied(t, "moving the programs", os.Rename("../../programs", "../../moved"))
}

func TestRealLimits(t *testing.T) {
	const tasks = 6
	for _, resource := range []int{syscall.RLIMIT_CPU, syscall.RLIMIT_DATA, syscall.RLIMIT_FSIZE, tasks} {
		var limit syscall.Rlimit
		if syscall.Getrlimit(resource, &limit); limit.Max > 1<<32 || resource == tasks && limit.Max > 4096 {
			t.Errorf("resource %d has the limit %d", resource, limit.Max)
		}
	}
	status, _ := os.ReadFile("/proc/self/status")
	for _, line := range []string{"NoNewPrivs:\t1", "CapEff:\t0000000000000000"} {
		if !strings.Contains(string(status), line) {
			t.Errorf("the status lacks %q", line)
		}
	}
}

// startDaemons leaves processes behind whose parent has ended, in a session of their own.
func startDaemons(t *testing.T, count string) {
	shell := exec.Command("sh", "-c", `for i in $(seq $0); do sleep 600.6824 & done`, count)
	shell.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	if err := shell.Run(); err != nil {
		t.Fatal(err)
	}
}

func TestRealDaemon(t *testing.T) { startDaemons(t, "1") }

// Only the limit on processes fails this test. No tree of processes reaches that limit.
func TestRealCrowd(t *testing.T) {
	startDaemons(t, "70")
	startDaemons(t, "70")
	time.Sleep(time.Minute)
}
