import type { Rpc } from '../../harness/network/rpc.ts';
import type { Reader, Service } from '../key-value/read-without-minorities.ts';
import type { VersionedClerk } from '../key-value/versioned/versioned-clerk.ts';
import type { AppendingClerk } from '../search/services/workloads.ts';
import type { ServerGroup } from '../servers/server-group.ts';

/** A key/value service of any lab, on one server, one group or several. */
export interface Store<Clerk extends Reader> {
  cluster: Service<Clerk>;
  operations: Operations<Clerk>;
  groups(): readonly ServerGroup[];
  shards?: Shards;
}

/** Two groups, between which the shards of some keys move to and fro. */
export interface Shards {
  /** Makes the first configuration. */
  open(moving: readonly string[]): Promise<unknown>;
  shardOf(key: string): number;
  /** False while a move is under way, if moves may not overlap. */
  mayMove(): boolean;
  move(): Promise<unknown>;
  /** Begins to move a key's shard, and stalls once it is frozen. Absent if no controller moves shards. @returns what finishes the move. */
  beginMove?(key: string): Promise<() => Promise<unknown>>;
  /** Tells whether an RPC to a group is a step of a move. */
  isStep(rpc: Rpc): boolean;
}

/** Reads what an operation needs to know. @returns what makes the operation. */
export type Operation<Clerk> = (clerk: Clerk, key: string, value: string) => Promise<() => Promise<unknown>>;

/** The operations of a lab's clerks. */
export interface Operations<Clerk> {
  /** Changes a key, in a way that shows if it happens twice. */
  write: Operation<Clerk>;
  /** The other kind of write: one that replaces what was appended, or one that must get ErrNoKey. */
  otherWrite: Operation<Clerk>;
  /** A put that follows a write. With versions, it must get ErrVersion. */
  followUp: Operation<Clerk>;
  /** About ten operations, with every kind of result. */
  basics(clerk: Clerk, other: Clerk): (() => Promise<unknown>)[];
}

export const reading: Operation<Reader> = async (clerk, key) => {
  await clerk.get(key);
  return () => clerk.get(key);
};

/** The get lets a clerk find the leader, as it does before a put with a version. */
function blind(op: 'put' | 'append'): Operation<AppendingClerk> {
  return async (clerk, key, value) => {
    await clerk.get(key);
    return () => clerk[op](key, value);
  };
}

export const APPENDS: Operations<AppendingClerk> = {
  write: blind('append'),
  otherWrite: blind('put'),
  followUp: blind('put'),
  basics: (clerk, other) => [
    () => clerk.get('a'),
    () => clerk.put('a', 'x'),
    () => clerk.get('a'),
    () => clerk.append('b', 'y'),
    () => other.get('b'),
    () => other.append('a', 'z'),
    () => other.append('a', 'z'),
    () => clerk.get('a'),
    () => clerk.put('a', ''),
    () => other.get('a'),
  ],
};

function versioned(choose: (current: number) => number): Operation<VersionedClerk> {
  return async (clerk, key, value) => {
    const { version } = await clerk.get(key);
    return () => clerk.put(key, value, choose(version));
  };
}

export const VERSIONS: Operations<VersionedClerk> = {
  write: versioned((current) => current),
  otherWrite: (clerk, key, value) => versioned(() => 1)(clerk, `${key} is missing`, value),
  followUp: async (clerk, key, value) => () => clerk.put(key, value, 0),
  basics: (clerk, other) => [
    () => clerk.get('a'),
    () => clerk.put('a', 'x', 0),
    () => other.get('a'),
    () => other.put('a', '', 1),
    () => clerk.get('a'),
    () => clerk.put('a', 'created again', 0),
    () => clerk.put('a', 'too late', 1),
    () => clerk.put('a', 'too early', 3),
    () => other.get('a'),
    () => other.put('b', 'no such key', 1),
    () => clerk.get('b'),
  ],
};

/** Go finds the shard of a key by its bytes, and our checks by its UTF-16 units. So a sharded store gets only keys for which these agree. */
export function isUsableKey({ shards }: Pick<Store<Reader>, 'shards'>, key: string): boolean {
  return shards === undefined || Buffer.byteLength(key) === key.length;
}
