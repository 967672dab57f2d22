import type { Peer, RpcHandlers } from '../rpc.ts';
import type { NodeRuntime } from '../runtime.ts';

/** The end of a connection to a node, as a submission sees it. */
export function makePeer(runtime: Pick<NodeRuntime, 'rpc'>, nodeId: number): Peer {
  return { call: (method, args) => runtime.rpc(nodeId, checkedMethod(method), args) };
}

export function makePeers(runtime: Pick<NodeRuntime, 'rpc'>, nodeIds: readonly number[]): Peer[] {
  return nodeIds.map((id) => makePeer(runtime, id));
}

/** Server names, as configurations carry them → node ids. */
export type ServerDirectory = Readonly<Record<string, number>>;

/** Ends for servers named in a configuration (Go: `make_end`). */
export function endMaker(runtime: Pick<NodeRuntime, 'rpc'>, directory: ServerDirectory): (name: string) => Peer {
  return (name) => {
    const id = Object.hasOwn(directory, name) ? directory[name] : undefined;
    if (id === undefined) throw new Error(`makeEnd: no server is called ${JSON.stringify(name)}`);
    return makePeer(runtime, id);
  };
}

function checkedMethod(method: unknown): string {
  // The trace contains the method's name, so only names are allowed that a Go method could have.
  if (typeof method !== 'string' || !/^[\w.$-]{1,100}$/.test(method)) {
    throw new TypeError(`call needs the name of a method, not ${JSON.stringify(method)}`);
  }
  return method;
}

/**
 * Finds the handler of an RPC among the services of a server. A prefix as in Go (`Raft.AppendEntries`) is allowed;
 * without one the first service that has the method gets the call.
 */
export function handleRpc(services: Readonly<Record<string, RpcHandlers>>, fullName: string, args: unknown): unknown {
  const dot = fullName.lastIndexOf('.');
  const method = fullName.slice(dot + 1);
  const named = dot > 0 ? services[fullName.slice(0, dot)] : undefined;
  for (const handlers of named === undefined ? Object.values(services) : [named]) {
    if (typeof handlers?.[method] === 'function') return handlers[method](args);
  }
  const offered = Object.values(services).flatMap((handlers) => Object.keys(handlers ?? {}));
  throw new Error(`this server has no RPC method '${fullName}'; it has ${offered.join(', ') || 'none'}`);
}

/** Makes a call of the harness on an object that the submission has made. @param name that of the object, for messages. */
export function callMethod(name: string, object: object, method: string, args: readonly unknown[]): unknown {
  const member = (object as Record<string, unknown>)[method];
  if (typeof member !== 'function') throw new TypeError(`${name}.${method} is not a function`);
  return member.apply(object, args);
}
