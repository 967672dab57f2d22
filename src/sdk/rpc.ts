/**
 * One end of a connection to another server.
 *
 * The network copies arguments and replies as JSON, so nothing is ever shared between two servers.
 */
export interface Peer {
  /**
   * Calls `method` on the other side and resolves to its reply, or to `undefined` if the call has failed:
   * the request or the reply was lost, the server is down, or the network gave up. The promise never rejects. It
   * may take seconds to resolve when the server cannot be reached, so do not make other work wait for it.
   *
   * @param method `'AppendEntries'`, or with its service in front: `'Raft.AppendEntries'`.
   * @param args anything JSON can carry: plain objects, arrays, strings, finite numbers, booleans, null.
   */
  // biome-ignore lint/suspicious/noExplicitAny: the caller states the reply's type; the network cannot know it
  call<Reply = any>(method: string, args: unknown): Promise<Reply | undefined>;
}

/** A server's handler of one RPC method. It returns the reply, or a promise of the reply. */
// biome-ignore lint/suspicious/noExplicitAny: each handler states the type of its own arguments
export type RpcHandler = (args: any) => unknown;

/** The RPC methods that a server offers, by name. */
export type RpcHandlers = Readonly<Record<string, RpcHandler>>;

/**
 * The data that survives a crash: Raft's state and the service's snapshot.
 *
 * Writes are durable and atomic as soon as the method returns. Before the first write both strings are empty.
 */
export interface Persister {
  /** Replaces the state and leaves the snapshot alone. */
  saveState(state: string): void;
  /** Replaces state and snapshot in one atomic step. */
  save(state: string, snapshot: string): void;
  readState(): string;
  readSnapshot(): string;
  /** Size of the state in UTF-8 bytes. */
  stateSize(): number;
  /** Size of the snapshot in UTF-8 bytes. */
  snapshotSize(): number;
}
