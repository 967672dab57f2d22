package tester

import (
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"6.824/labrpc"
)

// The share of messages that a network loses.
const (
	Reliable   = 0.0
	Unreliable = 0.1
)

const startTimeout = 30 * time.Second

// All clients share one end to each server.
const clients = "clients"

func endName(from, to string) string { return from + " to " + to }

type server struct {
	process     *exec.Cmd // nil while the server is down
	connection  *connection
	disk        Disk
	isConnected bool
}

// Group is the servers of one test. Only the test's own goroutine may call its methods.
type Group struct {
	Names    []string
	t        *testing.T
	program  string
	listener *net.UnixListener
	network  *labrpc.Network
	servers  []server
}

// StartGroup starts processes of a program in ../main, and kills them when the test ends.
func StartGroup(t *testing.T, program string, size int, loss float64) *Group {
	// The path of t.TempDir may be too long for a socket.
	folder, err := os.MkdirTemp("", "tester")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(folder) })
	listener, err := net.ListenUnix("unix", &net.UnixAddr{Net: "unix", Name: filepath.Join(folder, "socket")})
	if err != nil {
		t.Fatal(err)
	}
	g := &Group{t: t, program: program, listener: listener, network: labrpc.MakeNetwork(loss), servers: make([]server, size)}
	t.Cleanup(g.close)

	for i := range g.servers {
		g.Names = append(g.Names, ServerName(GRP0, i))
	}
	for _, from := range append([]string{clients}, g.Names...) {
		for _, to := range g.Names {
			g.network.Connect(endName(from, to), to)
		}
	}
	for i := range g.servers {
		g.start(i)
	}
	return g
}

func (g *Group) MakeClient() *Clnt { return &Clnt{g.network} }

// Ask calls a server directly, so it also reaches one that is disconnected.
func (g *Group) Ask(i int, method string, args any, reply any) {
	g.t.Helper()
	if !labrpc.MakeEnd("tester", g.servers[i].connection).Call(method, args, reply) {
		g.t.Fatalf("the process of server %d has ended", i)
	}
}

func (g *Group) Disconnect(i int) { g.setConnected(i, false) }

func (g *Group) Reconnect(i int) { g.setConnected(i, true) }

// Connected returns the servers that are on the network.
func (g *Group) Connected() (connected []int) {
	for i := range g.servers {
		if g.servers[i].isConnected {
			connected = append(connected, i)
		}
	}
	return connected
}

// Restart kills all of these servers, and then starts them with what they have saved.
func (g *Group) Restart(servers ...int) {
	for _, i := range servers {
		// Otherwise the server could acknowledge something that it saves after its disk was read.
		g.Disconnect(i)
		var disk Disk
		g.Ask(i, "Daemon.ReadDisk", true, &disk)
		g.servers[i].disk = disk
		g.kill(i)
	}
	for _, i := range servers {
		g.start(i)
	}
}

func (g *Group) setConnected(i int, isConnected bool) {
	g.servers[i].isConnected = isConnected
	g.network.Enable(endName(clients, g.Names[i]), isConnected)
	for j, peer := range g.Names {
		isOpen := isConnected && g.servers[j].isConnected
		g.network.Enable(endName(g.Names[i], peer), isOpen)
		g.network.Enable(endName(peer, g.Names[i]), isOpen)
	}
}

func (g *Group) start(i int) {
	process := exec.Command(filepath.Join("..", "main", g.program), g.listener.Addr().String())
	process.Stdout = os.Stdout
	process.Stderr = os.Stderr
	if err := process.Start(); err != nil {
		g.t.Fatalf("cannot start server %d: %v; run make in src", i, err)
	}
	g.servers[i].process = process
	g.listener.SetDeadline(time.Now().Add(startTimeout))
	socket, err := g.listener.Accept()
	if err != nil {
		g.t.Fatalf("server %d has not connected to the tester: %v", i, err)
	}
	g.t.Cleanup(func() { socket.Close() })

	given := setup{Me: i, Disk: g.servers[i].disk}
	for _, peer := range g.Names {
		given.Ends = append(given.Ends, endName(g.Names[i], peer))
	}
	toServer := newConnection(socket)
	toServer.send(given)
	go toServer.serve(g.network)
	g.servers[i].connection = toServer
	g.network.SetServer(g.Names[i], toServer)
	g.Reconnect(i)
}

func (g *Group) kill(i int) {
	if process := g.servers[i].process; process != nil {
		process.Process.Kill()
		process.Wait()
		g.servers[i].process = nil
	}
}

func (g *Group) close() {
	for i := range g.servers {
		g.kill(i)
	}
	g.listener.Close()
}
