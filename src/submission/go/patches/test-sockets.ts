import type { GoLibrary } from './go-library.ts';

const UDP = 'net/udpsock_posix.go';

/**
 * UDP and `conn.File` go to src/sdk/go/test-sockets. Go's own UDP in WebAssembly stays within one process, takes no time,
 * and never reports a closed port. Follows the patch `sockets`.
 */
export function testSockets(library: GoLibrary): void {
  library.append('net/net.go', 'var LabsFile func(LabsConn) (*os.File, error)');
  library.prepend(
    'net/net.go',
    'conn.File',
    ({ receiver: c }) => `if ${c}.ok() && ${c}.fd.labsConn != nil { return LabsFile(${c}.fd.labsConn) }`,
  );
  library.append(UDP, GLUE);
  for (const method of ['sysDialer.dialUDP', 'sysListener.listenUDP'])
    library.prepend(
      UDP,
      method,
      ({ receiver, parameters: [, local, remote = 'nil'] }) =>
        `if LabsBind != nil { return labsBind(${receiver}.network, ${local}, ${remote}) }`,
    );
  for (const [method, body] of Object.entries(METHODS))
    library.prepend(UDP, `UDPConn.${method}`, ({ receiver, parameters: [b = '', ...rest] }) => {
      return `if ours, ok := ${receiver}.fd.labsConn.(LabsDatagrams); ok { ${body(b, rest.at(-1))} }`;
    });
}

/** The new bodies, from the names of the first and the last parameter. */
const METHODS: Readonly<Record<string, (b: string, to?: string) => string>> = {
  readFrom: (b) => `return ours.Receive(${b})`,
  readFromAddrPort: (b) => `n, from, err := ours.Receive(${b}); return n, labsAddrPort(from), err`,
  readMsg: (b) => `n, from, err := ours.Receive(${b}); return n, 0, 0, labsAddrPort(from), err`,
  writeTo: (b, to) => `return ours.Send(${b}, ${to})`,
  writeToAddrPort: (b, to) => `return ours.Send(${b}, labsUDPAddr(${to}))`,
  writeMsg: (b, to) => `n, err := ours.Send(${b}, ${to}); return n, 0, err`,
  writeMsgAddrPort: (b, to) => `n, err := ours.Send(${b}, labsUDPAddr(${to})); return n, 0, err`,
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
