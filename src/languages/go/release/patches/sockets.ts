import type { GoLibrary } from './go-library.ts';

/** The types of connections and listeners, by their files. */
const KINDS = [
  ['net/tcpsock.go', 'TCP'],
  ['net/unixsock.go', 'Unix'],
] as const;

/**
 * Stream connections go to src/languages/go/guest/sockets: Go's own in WebAssembly stay within one process. They keep Go's types, such as
 * `*net.TCPConn`, whose methods pass every call on.
 */
export function sockets(library: GoLibrary): void {
  const fields = '$& labsConn LabsConn; labsListener LabsListener;';
  library.replace('net/fd_fake.go', /^type netFD struct \{/m, 'type netFD', fields);
  library.append('net/dial.go', GLUE);
  openHere(library);
  passOn(library, 'net/net.go', 'conn', 'labsConn', 'Read Write Close SetDeadline SetReadDeadline SetWriteDeadline');
  accept(library, 'net/net.go', 'conn', 'SetReadBuffer SetWriteBuffer');
  accept(library, 'net/tcpsock.go', 'TCPConn', 'SetLinger SetKeepAlive SetKeepAlivePeriod SetNoDelay');
  accept(library, 'net/tcpsock_unix.go', 'TCPConn', 'SetKeepAliveConfig');
  const setUnlink = ifOurs('labsListener', '$this.fd.labsListener.SetUnlinkOnClose($all)');
  library.prepend('net/unixsock_posix.go', 'UnixListener.SetUnlinkOnClose', setUnlink);
  for (const [file, kind] of KINDS) {
    passOn(library, file, `${kind}Conn`, 'labsConn', 'CloseRead CloseWrite');
    passOn(library, file, `${kind}Listener`, 'labsListener', 'Close SetDeadline');
    const accepted = 'labsTypedConn($this.fd.labsListener.Accept())';
    const typed = `c, err := ${accepted}; typed, _ := c.(*${kind}Conn); return typed, err`;
    library.prepend(file, `${kind}Listener.Accept`, ifOurs('labsListener', `return ${accepted}`));
    library.prepend(file, `${kind}Listener.Accept${kind}`, ifOurs('labsListener', typed));
  }
}

function openHere(library: GoLibrary): void {
  for (const [method, operation, open] of [
    ['Dialer.DialContext', 'dial', 'labsTypedConn(LabsDial'],
    ['ListenConfig.Listen', 'listen', 'labsTypedListener(LabsListen'],
  ] as const)
    library.prepend(
      'net/dial.go',
      method,
      ({ parameters: [context, network, address] }) => `if labsIsOurs(${network}) {
	if err := ${context}.Err(); err != nil { return nil, &OpError{Op: "${operation}", Net: ${network}, Err: mapErr(err)} }
	return ${open}(${network}, ${address}))
}`,
    );
  for (const [file, kind] of KINDS) {
    const typed = (call: string, type: string, address: string) => `if labsIsOurs($1) {
	text := ":0"; if ${address} != nil { text = ${address}.String() }
	opened, err := ${call}($1, text); typed, _ := opened.(*${kind}${type}); return typed, err
}`;
    library.prepend(file, `Dial${kind}`, typed('Dial', 'Conn', '$3'));
    library.prepend(file, `Listen${kind}`, typed('Listen', 'Listener', '$2'));
  }
}

/** Statements for a method of a connection or a listener, which run only if one of ours is in that field. */
export function ifOurs(field: string, statements: string): string {
  return `if $this.ok() && $this.fd.${field} != nil { ${statements} }`;
}

function passOn(library: GoLibrary, file: string, type: string, field: string, methods: string): void {
  for (const method of methods.split(' '))
    library.prepend(file, `${type}.${method}`, ifOurs(field, `return $this.fd.${field}.${method}($all)`));
}

/** The options of a connection succeed, and change nothing. */
function accept(library: GoLibrary, file: string, type: string, methods: string): void {
  for (const method of methods.split(' ')) library.prepend(file, `${type}.${method}`, ifOurs('labsConn', 'return nil'));
}

const GLUE = `type LabsConn interface { Conn; CloseRead() error; CloseWrite() error }
type LabsListener interface { Accept() (LabsConn, error); Close() error; Addr() Addr; SetDeadline(time.Time) error; SetUnlinkOnClose(bool) }

var LabsDial func(network, address string) (LabsConn, error)
var LabsListen func(network, address string) (LabsListener, error)

func labsIsOurs(network string) bool {
	return LabsDial != nil && (network == "unix" || network == "tcp" || network == "tcp4" || network == "tcp6")
}

func labsTypedConn(c LabsConn, err error) (Conn, error) {
	if err != nil { return nil, err }
	fd := &netFD{labsConn: c, net: c.LocalAddr().Network(), laddr: c.LocalAddr(), raddr: c.RemoteAddr()}
	if fd.net == "unix" { return &UnixConn{conn{fd}}, nil }
	return &TCPConn{conn{fd}}, nil
}

func labsTypedListener(l LabsListener, err error) (Listener, error) {
	if err != nil { return nil, err }
	fd := &netFD{labsListener: l, net: l.Addr().Network(), laddr: l.Addr()}
	if fd.net == "unix" { return &UnixListener{fd: fd}, nil }
	return &TCPListener{fd: fd}, nil
}`;
