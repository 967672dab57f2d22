package plain

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"
	"time"
)

var isReady, hasLeak bool

func TestMain(m *testing.M) {
	if m.Run() != 0 || hasLeak {
		os.Exit(1)
	}
}

func TestSetUp(t *testing.T)   { isReady = true }
func TestPretend(t *testing.T) { Pretend("TestWrong") }
func TestWrong(t *testing.T)   { t.Fatal("wrong") }

func TestNeedsSetUp(t *testing.T) {
	if !isReady {
		t.Fatal("not ready")
	}
}

func TestParallel(t *testing.T) { t.Parallel() }
func TestPanic(t *testing.T)    { panic("broken") }
func TestHang(t *testing.T)     { time.Sleep(time.Hour) }
func TestSkip(t *testing.T)     { t.Skip() }
func TestLeak(t *testing.T)     { hasLeak = true }

func TestTable(t *testing.T) {
	isOpen, isDirty := false, false
	t.Run("open", func(t *testing.T) { isOpen = true })
	t.Run("wrong", func(t *testing.T) { t.Fatal("wrong") })
	t.Run("a+b", func(t *testing.T) {
		if !isOpen {
			t.Fatal("closed")
		}
	})
	t.Run("panic", func(t *testing.T) { panic("broken") })
	t.Run("dirty", func(t *testing.T) { isDirty = true })
	t.Run("last", func(t *testing.T) {})
	if isDirty {
		t.Fatal("dirty")
	}
}

func TestHangAgain(t *testing.T) { time.Sleep(time.Hour) }

var sum int

func TestNoAllocation(t *testing.T) {
	if count := testing.AllocsPerRun(10, func() { sum += Filled(3)[1] }); count != 0 {
		t.Fatal(count, "allocations")
	}
}

func TestBacklog(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	for range 200 {
		conn, err := net.DialTimeout("tcp", listener.Addr().String(), 20*time.Second)
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
	}
}

func TestPlaces(t *testing.T) {
	_, file, _, _ := runtime.Caller(0)
	folder, _ := os.Getwd()
	greeting, err := exec.Command("./greet/greet").Output()
	fmt.Println(folder, filepath.Dir(file), os.Getenv("LABS_TEST_"+"COLOUR"), string(greeting), err)
}
