package tester

import (
	"log"
	"net"
	"os"

	"6.824/labrpc"
)

// Disk is what a server keeps through a crash.
type Disk struct{ State, Snapshot []byte }

// setup is the tester's first message to a new process.
type setup struct {
	Me   int
	Ends []string
	Disk Disk
}

// Daemon is the tester's own service in each server's process.
type Daemon struct{ persister *Persister }

func (d *Daemon) ReadDisk(_ bool, disk *Disk) {
	d.persister.mu.Lock()
	defer d.persister.mu.Unlock()
	*disk = Disk{d.persister.raftstate, d.persister.snapshot}
}

// RunServer is the main function of a server's program. It serves the objects that start returns, until the tester is gone.
func RunServer(start func(peers []*labrpc.ClientEnd, me int, persister *Persister) []any) {
	if len(os.Args) != 2 {
		log.Fatalf("usage: %s SOCKET (the tests start this program)", os.Args[0])
	}
	socket, err := net.Dial("unix", os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	toTester := newConnection(socket)
	var given setup
	if err := toTester.decoder.Decode(&given); err != nil {
		log.Fatal(err)
	}

	var peers []*labrpc.ClientEnd
	for _, name := range given.Ends {
		peers = append(peers, labrpc.MakeEnd(name, toTester))
	}
	persister := &Persister{raftstate: given.Disk.State, snapshot: given.Disk.Snapshot}
	var server labrpc.Server
	for _, receiver := range append(start(peers, given.Me, persister), &Daemon{persister}) {
		server = append(server, labrpc.MakeService(receiver))
	}
	toTester.serve(server)
}
