import { type History, isCompleted, labels, sessionsOf } from '../history.ts';
import { type Illegal, illegal, type Verdict } from '../verdict.ts';
import { ambiguousRead, isVerdict, type Observations, observe } from './observations.ts';
import { VersionOrder } from './version-order.ts';
import { keyNamed, NONE, versionOf } from './versions.ts';

type Event = readonly [kind: 'read' | 'write', node: number];

/** A guarantee → two kinds of events. At one client, the second never has an older version than the first. */
const ORDERED = {
  'read-your-writes': ['write', 'read'],
  'monotonic-reads': ['read', 'read'],
  'monotonic-writes': ['write', 'write'],
  'writes-follow-reads': ['read', 'write'],
} as const;

export type SessionGuarantee = keyof typeof ORDERED;

/**
 * Judges, key by key, whether the versions have an order in which each client sees what a session guarantee promises.
 *
 * @see Terry et al. 1994, "Session guarantees for weakly consistent replicated data"
 * @throws HistoryError for a key that is both list and register.
 */
export function decideSession(history: History, guarantee: SessionGuarantee): Verdict {
  const observed = observe(history);
  if (isVerdict(observed)) return observed;
  const problem = dirtyWrite(observed) ?? ambiguousRead(observed);
  if (problem !== undefined) return problem;
  const order = new VersionOrder(observed);
  const [first, second] = ORDERED[guarantee];
  for (const places of sessionsOf(history).values()) {
    /** Key → the node that stands for the client's events of the first kind so far. */
    const pasts = new Map<number, number>();
    for (const place of places) {
      for (const [kind, node] of eventsOf(observed, order, place)) {
        const key = order.keyOf(node);
        const past = pasts.get(key);
        if (kind === second && past !== undefined) order.follow(past, node, place);
        // A pending write comes after what the client did before, but may take effect after what it does next.
        if (kind === first && isCompleted(history[place]!)) pasts.set(key, order.remember(past, node, place));
      }
    }
  }
  return order.cycle(guarantee, { isStrict: second === 'write' }) ?? { outcome: 'ok' };
}

/** The reads and writes of an operation, with their nodes. A read after its own write counts as a read of its result. */
function eventsOf({ history, versions, writes }: Observations, order: VersionOrder, place: number): Event[] {
  const events: Event[] = [];
  const ownWrites = new Map<number, number>();
  const readAgain = new Set<number>();
  for (const { op, key: name, value } of isCompleted(history[place]!) ? history[place]!.accesses : []) {
    const key = keyNamed(versions, name);
    const own = ownWrites.get(key) ?? 0;
    if (op !== 'read') ownWrites.set(key, own + 1);
    if (op !== 'read' || value === undefined) continue;
    if (own > 0) readAgain.add(key);
    if (own > 0 && !Array.isArray(value)) continue;
    const last = Array.isArray(value) ? value.at(-1 - own) : value;
    events.push(['read', last === undefined ? key : versionOf(versions, key, last)]);
  }
  for (const version of writes[place]!) {
    const node = order.nodeOfWrite(version);
    events.push(['write', node]);
    if (readAgain.has(versions.keyOf[version]!)) events.push(['read', node]);
  }
  return events;
}

/** The appends of one transaction to one list make one version, so nothing may stand between them. */
function dirtyWrite({ history, versions, nextOf }: Observations): Illegal | undefined {
  const { writerOf, isIntermediate, keyOf, keys } = versions;
  const version = nextOf.findIndex(
    (next, at) => next !== NONE && isIntermediate[at]! && writerOf[next] !== writerOf[at],
  );
  if (version === NONE) return undefined;
  const culprits = [writerOf[version]!, writerOf[nextOf[version]!]!];
  const [first, second] = culprits.map(labels(history));
  const reason = `${second} appended to ${keys[keyOf[version]!]} between two appends of ${first}`;
  return illegal('G0', reason, culprits);
}
