import type { ClerkEnv } from './kvsrv.ts';

export type { ClerkEnv, KVServer, MakeKVServer, Peer, RpcHandler, RpcHandlers } from './kvsrv.ts';

/** A client of the server. It makes one call at a time, and retries until it gets a reply. */
export interface Clerk {
  /** @returns the value, or '' for a key that does not exist. */
  get(key: string): Promise<string>;
  put(key: string, value: string): Promise<void>;
  /** @returns the value before this append. */
  append(key: string, value: string): Promise<string>;
}

/** Your module for this lab exports this as `makeClerk`, and a `MakeKVServer` as `makeKVServer`. */
export type MakeClerk = (env: ClerkEnv) => Clerk;
