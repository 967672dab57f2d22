import type { RandomStream } from '../../base/random.ts';
import { type Body, ERROR, identityOf, writeExactly } from '../../testkit/lab-test/observed-run/maelstrom-message.ts';

/** A part of the network that the harness plays itself. Partitions never cut a service off. Each reply is a new object. */
export type Service = (request: Body, client: string) => Body;

/** The services of a test, by the names under which nodes write to them. @see Maelstrom's services.md */
export function makeServices(random: RandomStream): ReadonlyMap<string, Service> {
  return new Map([
    ['lin-kv', linearizableStore()],
    ['seq-kv', sequentialStore(random)],
    ['lww-kv', lastWriteWinsStore(random)],
    ['lin-tso', timestampOracle()],
  ]);
}

function error(code: number, text: string): Body {
  return { type: 'error', code, text };
}

function unsupported({ type }: Body): Body {
  return error(ERROR.notSupported, `this service has no request ${writeExactly(type)}`);
}

/** The reply to a request for a key with this value, and the key's next value if the request writes. */
function access(value: unknown, request: Body): { reply: Body; next?: unknown } {
  const missing = { reply: error(ERROR.missingKey, 'key does not exist') };
  switch (request.type) {
    case 'read':
      return value === undefined ? missing : { reply: { type: 'read_ok', value } };
    case 'write':
      return { reply: { type: 'write_ok' }, next: request.value ?? null };
    case 'cas':
      if (value === undefined && !request.create_if_not_exists) return missing;
      if (value === undefined || identityOf(value) === identityOf(request.from)) {
        return { reply: { type: 'cas_ok' }, next: request.to ?? null };
      }
      return {
        reply: error(ERROR.wrongValue, `current value ${writeExactly(value)} is not ${writeExactly(request.from)}`),
      };
    default:
      return { reply: unsupported(request) };
  }
}

function linearizableStore(): Service {
  const values = new Map<string, unknown>();
  return (request) => {
    const key = identityOf(request.key);
    const { reply, next } = access(values.get(key), request);
    if (next !== undefined) values.set(key, next);
    return reply;
  };
}

/** A value with the number of the write that made it. */
interface Version {
  at: number;
  value: unknown;
}

/** Number of the last states of `seq-kv` that a client may be shown. */
const STATES_KEPT = 32;

/**
 * A request that changes nothing may see any of the last states, but never an older one than its client has seen. So
 * only a write of a new value brings a client up to date.
 */
function sequentialStore(random: RandomStream): Service {
  const versionsOf = new Map<string, Version[]>();
  const seenBy = new Map<string, number>();
  let last = 0;
  return (request, client) => {
    const key = identityOf(request.key);
    const versions = versionsOf.get(key) ?? [];
    const state = random.int(Math.max(seenBy.get(client) ?? 0, last - STATES_KEPT + 1), last);
    const value = versions.findLast(({ at }) => at <= state)?.value;
    const old = access(value, request);
    if (old.next === undefined || (value !== undefined && identityOf(old.next) === identityOf(value))) {
      seenBy.set(client, state);
      return old.reply;
    }
    const { reply, next } = access(versions.at(-1)?.value, request);
    seenBy.set(client, ++last);
    if (next !== undefined) versionsOf.set(key, [...versions.slice(-STATES_KEPT), { at: last, value: next }]);
    return reply;
  };
}

/** Chance that a copy of `lww-kv` hears from the other one before a request. */
const MERGE_CHANCE = 0.25;

/** Each request meets one of two copies. As in Maelstrom, a compare-and-swap creates no key here. */
function lastWriteWinsStore(random: RandomStream): Service {
  const copies = [new Map<string, Version>(), new Map<string, Version>()];
  let writes = 0;
  return (request) => {
    const key = identityOf(request.key);
    const copy = random.pick(copies);
    for (const other of random.chance(MERGE_CHANCE) ? copies : []) {
      const version = other.get(key);
      if (version !== undefined && version.at > (copy.get(key)?.at ?? 0)) copy.set(key, version);
    }
    const { reply, next } = access(copy.get(key)?.value, { ...request, create_if_not_exists: false });
    if (next !== undefined) copy.set(key, { at: ++writes, value: next });
    return reply;
  };
}

function timestampOracle(): Service {
  let next = 0;
  return (request) => (request.type === 'ts' ? { type: 'ts_ok', ts: next++ } : unsupported(request));
}
