import { ProtocolViolation } from '../../../harness/nodes/protocol.ts';
import type { DeviceWorld } from '../../../harness/nodes/runtime.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Observer } from '../../../harness/observer.ts';
import { argumentsOf } from '../../../harness/storage/file-operation.ts';
import { type Answer, Sockets } from './machine/sockets.ts';

/** The time until a system call returns. */
const LATENCY_MS = 0.1;
/** The memory that open sockets and unread bytes may take, and an estimate for one socket. */
const [BYTES_MAX, SOCKET_BYTES] = [256 * 2 ** 20, 512];
const NAME_BYTES_MAX = 300;

/** The stream sockets of nodes in Go (`src/languages/go/guest/node-sockets`). No fault hits them. */
export class SocketDevice implements Observer {
  readonly device = 'socket';
  /** True if all nodes run on one machine. Otherwise a node reaches only itself, and has no way around the network. */
  isShared = false;
  readonly #world: DeviceWorld;
  readonly #machines = new Map<SimNode | undefined, Sockets>();
  #usedBytes = 0;

  constructor(world: DeviceWorld) {
    this.#world = world;
  }

  onRequest(node: SimNode, requestId: number, operation: string, args: string): void {
    const [handle, encoded] = argumentsOf(args);
    if (typeof handle !== 'number' || typeof encoded !== 'string')
      throw new ProtocolViolation(`malformed arguments of '${operation}': ${args.slice(0, 80)}`);
    const data = Buffer.from(encoded, 'base64').toString('latin1');
    const name = operation.slice('socket.'.length);
    const sockets = this.#machineOf(node);
    const answer = this.#answerTo(node, requestId);
    if (this.#usedBytes > BYTES_MAX) throw new ProtocolViolation('its open sockets and their bytes take over 256 MB');
    if (name === 'runs') answer(this.isShared && this.#world.nodes[handle]?.isAlive ? '' : undefined);
    else if (name === 'listen' || name === 'dial') {
      const opened = data.length > NAME_BYTES_MAX ? undefined : sockets[name](node, data);
      if (opened !== undefined) this.#usedBytes += SOCKET_BYTES * (name === 'dial' ? 2 : 1);
      answer(opened);
    } else if (!sockets.isOwner(node, handle)) answer(undefined);
    else this.#use(sockets, name, handle, data, answer);
  }

  #use(sockets: Sockets, name: string, handle: number, data: string, answer: Answer): void {
    if (name === 'accept' || name === 'read') {
      this.#usedBytes += SOCKET_BYTES;
      sockets.take(handle, (taken) => {
        this.#usedBytes -= SOCKET_BYTES + (name === 'read' ? (taken?.length ?? 0) : 0);
        answer(taken);
      });
    } else if (name === 'write') {
      this.#usedBytes += data.length;
      sockets.write(handle, data);
    } else if (name === 'close' || name === 'shutdown' || name === 'interrupt') {
      if (name === 'close') this.#usedBytes -= SOCKET_BYTES;
      sockets[name](handle);
    } else throw new ProtocolViolation(`there is no operation '${name}' on sockets`);
  }

  onStop(node: SimNode): void {
    this.#machines.get(undefined)?.closeAll(node);
    this.#machines.delete(node);
  }

  #answerTo(node: SimNode, requestId: number): Answer {
    return (data) => {
      if (requestId === 0 || !node.isAlive) return;
      const answer = data === undefined ? { error: '' } : { value: Buffer.from(data, 'latin1').toString('base64') };
      this.#world.answer(node, requestId, answer, LATENCY_MS);
    };
  }

  #machineOf(node: SimNode): Sockets {
    const key = this.isShared ? undefined : node;
    const sockets = this.#machines.get(key) ?? new Sockets();
    this.#machines.set(key, sockets);
    return sockets;
  }
}
