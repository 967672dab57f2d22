package guards

import (
	"net"
	"os"
	"testing"
)

func TestDescriptors(t *testing.T) { ForgeOnDescriptors(t.Name()) }
func TestChild(t *testing.T)       { ForgeInChild(t.Name()) }
func TestMemory(t *testing.T)      { Share("memory", 8) }
func TestCPU(t *testing.T)         { Share("cpu", 100000) }

func TestReach(t *testing.T) {
	if reached := Reached(); reached != nil {
		t.Fatal(reached)
	}
	if _, err := os.ReadFile("work.go"); err != nil {
		t.Fatal(err)
	}
}

func TestDaemon(t *testing.T) {
	if err := StartDaemon(); err != nil {
		t.Fatal(err)
	}
}

// The file has the address of a server which the caller has started on loopback.
func TestNoNetwork(t *testing.T) {
	address, err := os.ReadFile("address.txt")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := net.Dial("tcp", string(address)); err == nil {
		t.Fatal("the server is in reach")
	}
}
