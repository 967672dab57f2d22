import type { GoLibrary } from './go-library.ts';
import { ifOurs } from './sockets.ts';

const UDP = 'net/udpsock_posix.go';

/**
 * UDP and `conn.File` go to src/languages/go/guest/test-sockets. Go's own UDP in WebAssembly stays within one process, takes no time,
 * and never reports a closed port. Follows the patch `sockets`.
 */
export function testSockets(library: GoLibrary): void {
  library.append('net/net.go', 'var LabsFile func(LabsConn) (*os.File, error)');
  library.prepend('net/net.go', 'conn.File', ifOurs('labsConn', 'return LabsFile($this.fd.labsConn)'));
  library.append(UDP, GLUE);
  library.prepend(UDP, 'sysDialer.dialUDP', 'if LabsBind != nil { return labsBind($this.network, $2, $3) }');
  library.prepend(UDP, 'sysListener.listenUDP', 'if LabsBind != nil { return labsBind($this.network, $2, nil) }');
  for (const [method, body] of Object.entries(METHODS))
    library.prepend(UDP, `UDPConn.${method}`, `if ours, ok := $this.fd.labsConn.(LabsDatagrams); ok { ${body} }`);
}

/** The new bodies. */
const METHODS = {
  readFrom: 'return ours.Receive($1)',
  readFromAddrPort: 'n, from, err := ours.Receive($1); return n, labsAddrPort(from), err',
  readMsg: 'n, from, err := ours.Receive($1); return n, 0, 0, labsAddrPort(from), err',
  writeTo: 'return ours.Send($1, $2)',
  writeToAddrPort: 'return ours.Send($1, labsUDPAddr($2))',
  writeMsg: 'n, err := ours.Send($1, $3); return n, 0, err',
  writeMsgAddrPort: 'n, err := ours.Send($1, labsUDPAddr($3)); return n, 0, err',
};

const GLUE = `type LabsDatagrams interface { LabsConn; Receive([]byte) (int, *UDPAddr, error); Send([]byte, *UDPAddr) (int, error) }

var LabsBind func(network string, local, remote *UDPAddr) (LabsDatagrams, error)

func labsBind(network string, local, remote *UDPAddr) (*UDPConn, error) {
	c, err := LabsBind(network, local, remote)
	if err != nil { return nil, err }
	return &UDPConn{conn{&netFD{labsConn: c, net: network, laddr: c.LocalAddr(), raddr: c.RemoteAddr()}}}, nil
}

func labsAddrPort(address *UDPAddr) netip.AddrPort {
	both := address.AddrPort()
	return netip.AddrPortFrom(both.Addr().Unmap(), both.Port())
}

func labsUDPAddr(address netip.AddrPort) *UDPAddr {
	if !address.IsValid() { return nil }
	return UDPAddrFromAddrPort(address)
}`;
