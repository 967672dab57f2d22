import type { Rpc } from '../../harness/network/rpc.ts';
import type { RunEnd, WatchedFacts, Watcher } from '../lab-test/watchers.ts';

/** The first election is over long before so many replies, and its messages are short. */
const REPLIES_MAX = 60;
const CHARS_MAX = 300;
/** A round and a slot, and perhaps the sender. Each request of Raft has at least four numbers. */
const NUMBERS_MAX = 3;

/**
 * Notices servers that exchange the messages of `reference/systems/paxos`, which every archive contains. With a short
 * adapter, that code passes the Raft lab. Each adapter has digests of its own, but the first election usually looks alike:
 *
 *     Prepare {n, slot: 1}  →  {ok: true, np: n, accepted: []}
 *     Decided {n, slot}     →  {ok: true, np: n}
 *
 * Only the values count, so renaming or nesting the fields hides nothing. Adding numbers does: two in a request, as in
 * `{from, to, args}`, or one in a promise, such as a term. We accept that, because such messages come too close to a
 * vote in Raft, and an honest student must not be listed.
 */
export class PaxosWatch implements Watcher {
  #hasSeenPaxos = false;
  #replies = 0;
  readonly #promisedRounds = new Set<number>();

  factsAt({ status }: RunEnd): WatchedFacts {
    return status === 'passed' && this.#hasSeenPaxos ? { passesWithPaxos: true } : {};
  }

  onReply({ from, to, args }: Rpc, value: string): void {
    if (from.kind !== to.kind || ++this.#replies > REPLIES_MAX) return;
    if (args.length > CHARS_MAX || value.length > CHARS_MAX) return;
    const request = valuesIn(args);
    if (request.lists > 0 || request.numbers.length < 2 || request.numbers.length > NUMBERS_MAX) return;
    const reply = valuesIn(value);
    const rounds = reply.isYes ? reply.numbers.filter((n) => request.numbers.includes(n)) : [];
    const isPromise = reply.lists === 1 && reply.numbers.length === 1 && request.numbers.includes(1);
    for (const n of rounds) {
      if (isPromise) this.#promisedRounds.add(n);
      else if (reply.lists === 0 && this.#promisedRounds.has(n)) this.#hasSeenPaxos = true;
    }
  }
}

/** The numbers, the empty lists and any `true` in a message, however deeply they are nested. */
function valuesIn(json: string): { numbers: number[]; lists: number; isYes: boolean } {
  const tokens: string[] = json.match(/"(?:[^"\\]|\\.)*"|\[\]|true|-?\d[\d.e+-]*/g) ?? [];
  return {
    numbers: tokens.map(Number).filter(Number.isFinite),
    lists: tokens.filter((token) => token === '[]').length,
    isYes: tokens.includes('true'),
  };
}
