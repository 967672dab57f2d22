package main

import (
	"fmt"
	"log"
	"net"
	"os"

	"school/counter"
)

func main() {
	if len(os.Args) < 2 {
		fmt.Println("usage: counterd SOCKET")
		os.Exit(3)
	}
	// A server that was killed has left its file behind.
	os.Remove(os.Args[1])
	listener, err := net.Listen("unix", os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	var c counter.Counter
	for {
		conn, _ := listener.Accept()
		go c.Serve(conn)
	}
}
