/** Ends a system call: with its data, or with undefined and perhaps a reason if it has failed. */
export type Answer = (data: string | undefined, reason?: string) => void;

/** The ports that the machine chooses in turn, for those who ask for port 0. */
const FREE_PORTS = { first: 32_768, count: 32_768 } as const;
const PORT_TRIES_MAX = 1_000;
/** The ports of the ends that dial. They are only shown, and repeat after the last one. */
const CLIENT_PORTS = { first: 49_152, count: 16_384 } as const;

/** A listener, a socket of UDP, or one end of a connection. */
interface Socket {
  owner: object;
  name: string;
  /** The things that have arrived: connections for a listener, and bytes for the others. */
  arrived: string[];
  /** Their total length. */
  unreadBytes: number;
  waiting: Answer[];
  isAtEnd: boolean;
  /** True if the other end sends no more, but still reads. */
  isShut?: true;
  /** The other end of a connection. */
  peer?: Socket;
}

/**
 * The sockets of a machine (`src/languages/go/guest/sockets`). Names are `file INODE PATH`, `unix NAME` for a Unix socket without a file,
 * `tcp PORT` and `udp PORT`. A host may follow the port.
 */
export class Sockets {
  readonly #byHandle = new Map<number, Socket>();
  readonly #listeners = new Map<string, Socket>();
  #nextHandle = 1;
  #portsChosen = 0;

  /** @returns handle, 0 and name; undefined when the name is taken. */
  listen(owner: object, wanted: string): string | undefined {
    const name = this.#withPort(wanted);
    if (name === undefined || this.#listeners.has(keyOf(name))) return undefined;
    const [listener, text] = this.#open(owner, name, 0);
    this.#listeners.set(keyOf(name), listener);
    return text;
  }

  /** @returns handle, the client's port, and name; undefined when nobody listens. */
  dial(owner: object, wanted: string): string | undefined {
    const listener = this.#listenerAt(wanted);
    if (listener === undefined || isUdp(listener)) return undefined;
    const name = wanted.startsWith('file ') ? listener.name : wanted;
    const port = CLIENT_PORTS.first + (this.#nextHandle % CLIENT_PORTS.count);
    const [near, nearText] = this.#open(owner, name, port);
    const [far, farText] = this.#open(listener.owner, name, port);
    near.peer = far;
    far.peer = near;
    arrive(listener, farText);
    return nearText;
  }

  isOwner(owner: object, handle: number): boolean {
    return this.#byHandle.get(handle)?.owner === owner;
  }

  /** Answers with the next connection of a listener, or with all bytes of another socket, as soon as there are any. */
  take(handle: number, answer: Answer): void {
    const socket = this.#byHandle.get(handle);
    if (socket === undefined) answer(undefined);
    else if (socket.arrived.length > 0) {
      const data = socket.arrived.splice(0, socket.peer || isUdp(socket) ? socket.arrived.length : 1).join('');
      socket.unreadBytes -= data.length;
      answer(data);
    } else if (socket.isAtEnd) answer(undefined);
    else if (socket.isShut) answer('');
    else socket.waiting.push(answer);
  }

  write(handle: number, bytes: string): void {
    const socket = this.#byHandle.get(handle);
    const peer = socket && isUdp(socket) ? this.#receiverOf(bytes, socket) : socket?.peer;
    if (peer !== undefined && !peer.isAtEnd && bytes !== '') arrive(peer, bytes);
  }

  /** The bytes that one end of a connection has written, and the other has not read. */
  unreadBytesFrom(handle: number): number {
    return this.#byHandle.get(handle)?.peer?.unreadBytes ?? 0;
  }

  /** Ends one direction of a connection. The other end then reads no bytes, instead of waiting for some. */
  shutdown(handle: number): void {
    const peer = this.#byHandle.get(handle)?.peer;
    if (peer === undefined) return;
    peer.isShut = true;
    for (const answer of peer.waiting.splice(0)) answer('');
  }

  /** Answers those who wait for a listener's next connection with none. */
  interrupt(handle: number): void {
    for (const answer of this.#byHandle.get(handle)?.waiting.splice(0) ?? []) answer('');
  }

  close(handle: number): void {
    const socket = this.#byHandle.get(handle);
    if (socket === undefined) return;
    this.#byHandle.delete(handle);
    end(socket);
    if (socket.peer !== undefined) {
      end(socket.peer);
      return;
    }
    this.#listeners.delete(keyOf(socket.name));
    if (isUdp(socket)) return;
    for (const unaccepted of socket.arrived) this.close(Number.parseInt(unaccepted, 10));
  }

  /** Closes the sockets of a process that has ended. */
  closeAll(owner: object): void {
    for (const [handle, socket] of this.#byHandle) if (socket.owner === owner) this.close(handle);
  }

  /** @returns undefined if the name asks for any port, and no free one is found. */
  #withPort(wanted: string): string | undefined {
    const [, network, host = ''] = /^(tcp|udp) 0?( .*)?$/.exec(wanted) ?? [];
    if (network === undefined) return wanted;
    for (let tries = 0; tries < PORT_TRIES_MAX; tries++) {
      const name = `${network} ${FREE_PORTS.first + (this.#portsChosen++ % FREE_PORTS.count)}${host}`;
      if (!this.#listeners.has(name)) return name;
    }
    return undefined;
  }

  /** A listener without a host has every address. */
  #listenerAt(name: string): Socket | undefined {
    return this.#listeners.get(keyOf(name)) ?? this.#listeners.get(name.replace(/^((?:tcp|udp) \d+) .*/, '$1'));
  }

  /** A datagram's first line names its receiver. It returns to its sender if nobody listens. */
  #receiverOf(datagram: string, sender: Socket): Socket {
    const receiver = this.#listenerAt(datagram.slice(0, datagram.indexOf('\n')));
    return receiver !== undefined && isUdp(receiver) ? receiver : sender;
  }

  #open(owner: object, name: string, clientPort: number): [Socket, string] {
    const socket: Socket = { owner, name, arrived: [], unreadBytes: 0, waiting: [], isAtEnd: false };
    const handle = this.#nextHandle++;
    this.#byHandle.set(handle, socket);
    return [socket, `${handle} ${clientPort} ${name}`];
  }
}

/** A file is the same under each of its paths. */
function keyOf(name: string): string {
  return /^file \d+/.exec(name)?.[0] ?? name;
}

function isUdp({ name }: Socket): boolean {
  return name.startsWith('udp ');
}

function arrive(socket: Socket, data: string): void {
  const answer = socket.waiting.shift();
  if (answer === undefined) {
    socket.arrived.push(data);
    socket.unreadBytes += data.length;
  } else answer(data);
}

function end(socket: Socket): void {
  socket.isAtEnd = true;
  for (const answer of socket.waiting.splice(0)) answer(undefined);
}
