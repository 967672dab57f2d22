/** Ends a system call: with its data, or with undefined if it has failed. */
export type Answer = (data: string | undefined) => void;

/** The first port that the machine chooses for a listener that asks for port 0. */
const FIRST_FREE_PORT = 32_768;
/** The ports of the ends that dial. They are only shown, and repeat after the last one. */
const CLIENT_PORTS = { first: 49_152, count: 16_384 } as const;

/** A listener, or one end of a connection. */
interface Socket {
  owner: object;
  name: string;
  /** The things that have arrived: connections for a listener, bytes for a connection. */
  arrived: string[];
  waiting: Answer[];
  isAtEnd: boolean;
  /** True if the other end sends no more, but still reads. */
  isShut?: true;
  /** The other end of a connection. */
  peer?: Socket;
}

/** The stream sockets of a machine (`src/sdk/go/sockets`). Names are `unix PATH`, `tcp PORT` and `tcp PORT HOST`. */
export class Sockets {
  readonly #byHandle = new Map<number, Socket>();
  readonly #listeners = new Map<string, Socket>();
  #nextHandle = 1;
  #nextPort = FIRST_FREE_PORT;

  /** @returns handle, 0 and name; undefined when the name is taken. */
  listen(owner: object, wanted: string): string | undefined {
    const name = wanted.replace(/^tcp 0?(?= |$)/, () => `tcp ${this.#nextPort++}`);
    if (this.#listeners.has(name)) return undefined;
    const [listener, text] = this.#open(owner, name, 0);
    this.#listeners.set(name, listener);
    return text;
  }

  /** @returns handle, the client's port, and name; undefined when nobody listens. */
  dial(owner: object, name: string): string | undefined {
    // A listener without a host has every address.
    const listener = this.#listeners.get(name) ?? this.#listeners.get(name.replace(/^(tcp \d+) .*/, '$1'));
    if (listener === undefined) return undefined;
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

  /** Answers with the next connection of a listener, or with all bytes of a connection, as soon as there are any. */
  take(handle: number, answer: Answer): void {
    const socket = this.#byHandle.get(handle);
    if (socket === undefined) answer(undefined);
    else if (socket.arrived.length > 0)
      answer(socket.peer ? socket.arrived.splice(0).join('') : socket.arrived.shift());
    else if (socket.isAtEnd) answer(undefined);
    else if (socket.isShut) answer('');
    else socket.waiting.push(answer);
  }

  write(handle: number, bytes: string): void {
    const peer = this.#byHandle.get(handle)?.peer;
    if (peer !== undefined && !peer.isAtEnd && bytes !== '') arrive(peer, bytes);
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
    this.#listeners.delete(socket.name);
    for (const unaccepted of socket.arrived) this.close(Number.parseInt(unaccepted, 10));
  }

  /** Closes the sockets of a process that has ended. */
  closeAll(owner: object): void {
    for (const [handle, socket] of this.#byHandle) if (socket.owner === owner) this.close(handle);
  }

  #open(owner: object, name: string, clientPort: number): [Socket, string] {
    const socket: Socket = { owner, name, arrived: [], waiting: [], isAtEnd: false };
    const handle = this.#nextHandle++;
    this.#byHandle.set(handle, socket);
    return [socket, `${handle} ${clientPort} ${name}`];
  }
}

function arrive(socket: Socket, data: string): void {
  const answer = socket.waiting.shift();
  if (answer === undefined) socket.arrived.push(data);
  else answer(data);
}

function end(socket: Socket): void {
  socket.isAtEnd = true;
  for (const answer of socket.waiting.splice(0)) answer(undefined);
}
