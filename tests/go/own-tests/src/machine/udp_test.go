package machine

import (
	"errors"
	"net"
	"os"
	"syscall"
	"testing"
	"time"
)

func udpPair() (server, client *net.UDPConn) {
	server, _ = net.ListenUDP("udp", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1)})
	dialed, _ := net.Dial("udp", server.LocalAddr().String())
	return server, dialed.(*net.UDPConn)
}

func TestDatagrams(t *testing.T) {
	server, client := udpPair()
	texts, b := []string{"a\n\xff", "", "cut short", "z"}, make([]byte, 4)
	for _, text := range texts {
		t.Log(client.Write([]byte(text)))
	}
	for range texts {
		count, from, err := server.ReadFromUDP(b)
		t.Log(b[:count], from.String() == client.LocalAddr().String(), err)
	}
	stranger, _ := udpPair()
	t.Log(stranger.WriteTo([]byte("no"), client.LocalAddr()))
	t.Log(server.WriteToUDPAddrPort([]byte("yes"), client.LocalAddr().(*net.UDPAddr).AddrPort()))
	count, _, _, from, err := client.ReadMsgUDPAddrPort(b, nil)
	t.Log(string(b[:count]), from.Addr(), err, server.RemoteAddr())
	_, err = client.WriteTo(b, server.LocalAddr())
	t.Log(errors.Unwrap(err))
	_, err = client.Write(make([]byte, 1<<16))
	t.Log(errors.Is(err, syscall.EMSGSIZE))
	_, err = net.ListenPacket("udp", server.LocalAddr().String())
	t.Log(errors.Is(err, syscall.EADDRINUSE))
	time.AfterFunc(time.Millisecond, func() { server.Close() })
	_, nobody, err := server.ReadFrom(b)
	t.Log(nobody, errors.Unwrap(err))
}

func TestDatagramsToAClosedPort(t *testing.T) {
	server, client := udpPair()
	unconnected, _ := udpPair()
	server.Close()
	b := []byte("x")
	t.Log(client.Write(b))
	_, err := client.Read(b)
	t.Log(errors.Is(err, syscall.ECONNREFUSED))
	t.Log(client.Write(b))
	t.Log(unconnected.WriteTo(b, server.LocalAddr()))
	unconnected.SetReadDeadline(time.Now().Add(50 * time.Millisecond))
	_, err = unconnected.Read(b)
	t.Log(errors.Is(err, os.ErrDeadlineExceeded))
	_, err = client.Write(b)
	t.Log(errors.Is(err, syscall.ECONNREFUSED))
	server, _ = net.ListenUDP("udp", server.LocalAddr().(*net.UDPAddr))
	t.Log(client.Write(b))
	t.Log(server.Read(b))
}
