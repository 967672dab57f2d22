package conformance

import (
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/rpc"
	"net/rpc/jsonrpc"
	"os"
	"syscall"
	"time"
)

// Doubler is a service of net/rpc.
type Doubler struct{}

func (Doubler) Double(number int, twice *int) error {
	if *twice = 2 * number; number < 0 {
		return errors.New("negative")
	}
	return nil
}

// Sockets tells what a program observes of its own sockets: in the working directory, and at free ports of localhost.
func Sockets(say func(name string, value interface{})) {
	const path = "p-socket"
	server := rpc.NewServer()
	server.Register(Doubler{})
	double := func(client *rpc.Client, number int) string {
		twice := 0
		err := client.Call("Doubler.Double", number, &twice)
		return fmt.Sprintf("%d %v %T", twice, err, err)
	}

	_, err := net.Dial("unix", path)
	say("dial-missing-socket", fmt.Sprintf("%v %T %v", err, err, errors.Is(err, os.ErrNotExist)))
	listener, _ := net.Listen("unix", path)
	_, err = net.Listen("unix", path)
	say("listen-twice", err)
	pair := func() (near, far net.Conn) {
		near, _ = net.DialTimeout("unix", path, time.Minute)
		far, _ = listener.Accept()
		return near, far
	}

	near, far := pair()
	near.SetReadDeadline(time.Now().Add(2 * time.Millisecond))
	_, err = near.Read(make([]byte, 1))
	say("read-after-deadline", fmt.Sprint(err.(net.Error).Timeout(), errors.Is(err, os.ErrDeadlineExceeded)))
	near.Write([]byte("\xff\n"))
	near.Close()
	say("read-to-the-end", fmt.Sprint(io.ReadAll(far)))
	_, err = near.Write([]byte("x"))
	say("write-after-close", errors.Is(err, net.ErrClosed))

	near, far = pair()
	go server.ServeConn(far)
	client := rpc.NewClient(near)
	say("rpc", double(client, 2))
	say("rpc-with-error", double(client, -1))
	say("rpc-of-no-method", (<-client.Go("Doubler.Halve", 1, nil, nil).Done).Error)
	client.Close()
	say("rpc-after-close", double(client, 2))

	near, far = pair()
	go server.ServeCodec(jsonrpc.NewServerCodec(far))
	say("rpc-in-json", double(jsonrpc.NewClient(near), 3))
	near.Close()

	listener.Close()
	_, err = listener.Accept()
	say("accept-after-close", errors.Is(err, net.ErrClosed))
	_, err = os.Stat(path)
	say("close-removes-socket", err)

	listener, _ = net.Listen("tcp", "127.0.0.1:0")
	address := listener.Addr().(*net.TCPAddr).String()
	mux := http.NewServeMux()
	mux.Handle(rpc.DefaultRPCPath, server)
	mux.HandleFunc("/hello", func(w http.ResponseWriter, r *http.Request) { fmt.Fprint(w, r.FormValue("name")) })
	web, served := &http.Server{Handler: mux}, make(chan error)
	go func() { served <- web.Serve(listener) }()
	client, _ = rpc.DialHTTP("tcp", address)
	say("rpc-over-http", double(client, 4))
	client.Close()
	_, err = rpc.DialHTTPPath("tcp", address, "/other")
	say("rpc-at-other-path", errors.Unwrap(err))
	response, err := http.Get("http://" + address + "/hello?name=you")
	if say("http-get", err); err == nil {
		body, _ := io.ReadAll(response.Body)
		response.Body.Close()
		say("http-response", fmt.Sprintf("%s %s", response.Status, body))
	}
	web.Close()
	say("http-server-closed", <-served)
	_, err = net.Dial("tcp", address)
	say("dial-closed-port", errors.Is(err, syscall.ECONNREFUSED))
}
