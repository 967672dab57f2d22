import { PropertyViolated } from '../../../testkit/lab-test/failure.ts';
import { formatValue } from '../../../testkit/lab-test/observations/maelstrom-words.ts';
import type { LogFlaw } from '../../../testkit/lab-test/observations/wrong-replies.ts';
import { identityOf } from '../../../testkit/lab-test/observed-run/maelstrom-message.ts';
import { type Exchange, seen, shownClash, succeeded } from '../client.ts';
import { oneLog } from '../contract.ts';

export type Offsets = Record<string, number>;

/** A message at an offset, as one reply shows it. */
interface Entry {
  key: string;
  offset: number;
  msg: unknown;
  exchange: Exchange;
}

/** The messages that a poll returned for the keys that it asked for. */
export function polledIn(exchange: Exchange): Entry[] {
  const { request, reply, status } = exchange;
  if (request.type !== 'poll' || status !== 'ok') return [];
  const msgs = reply.msgs as Record<string, [number, unknown][] | null> | null;
  const entries: Entry[] = [];
  for (const key of Object.keys(request.offsets as Offsets)) {
    for (const pair of msgs?.[key] ?? []) entries.push({ key, offset: pair[0], msg: pair[1], exchange });
  }
  return entries;
}

/** The logs as the replies of a history show them. */
export class Logs {
  readonly #history: readonly Exchange[];
  /** Key → offset → the first reply that shows it. */
  readonly #logs = new Map<string, Map<number, Entry>>();
  readonly #confirmed: Entry[];
  readonly #polled: Entry[];

  /** @throws PropertyViolated when two replies disagree about an offset. */
  constructor(history: readonly Exchange[]) {
    this.#history = history;
    this.#confirmed = succeeded(history, 'send').map((exchange) => {
      const { request, reply } = exchange;
      return { key: String(request.key), offset: Number(reply.offset), msg: request.msg, exchange };
    });
    this.#polled = history.flatMap(polledIn);
    const sends = history.filter(({ request, status }) => request.type === 'send' && status !== 'refused');
    const sent = new Set(sends.map(({ request }) => nameOf({ key: String(request.key), msg: request.msg })));
    const places = new Map<string, Entry>();
    for (const entry of [...this.#confirmed, ...this.#polled]) {
      const name = nameOf(entry);
      const log = this.#logs.get(entry.key) ?? new Map<number, Entry>();
      const [atOffset = entry, ofMessage = entry] = [log.get(entry.offset), places.get(name)];
      if (!sent.has(name)) throw clash({ flaw: 'invented' }, [entry]);
      if (atOffset.msg !== entry.msg) throw clash({ flaw: 'same offset' }, [atOffset, entry]);
      if (ofMessage.offset !== entry.offset) throw clash({ flaw: 'two offsets' }, [ofMessage, entry]);
      this.#logs.set(entry.key, log.set(entry.offset, atOffset));
      places.set(name, ofMessage);
    }
  }

  /** @throws PropertyViolated when offsets go back, or a client is led past a message. */
  expectOrder(): void {
    const lastSent = new Map<string, Entry>();
    for (const entry of this.#confirmed) {
      const sender = `${entry.exchange.client} ${entry.key}`;
      const last = lastSent.get(sender);
      if (last !== undefined && last.offset > entry.offset) {
        throw clash({ flaw: 'lower offset' }, [last, entry]);
      }
      lastSent.set(sender, entry);
    }
    // A request may see every commit that was called before its reply.
    const timeOf = ({ request, callAt, returnAt }: Exchange) => (request.type === 'commit_offsets' ? callAt : returnAt);
    const committed = new Map<string, number>();
    for (const exchange of this.#history.toSorted((a, b) => timeOf(a) - timeOf(b))) {
      const { type, offsets } = exchange.request;
      if (type === 'poll') this.#expectNoGap(exchange, committed);
      if (type === 'list_committed_offsets' && exchange.status === 'ok') this.#expectCommitted(exchange, committed);
      for (const [key, offset] of type === 'commit_offsets' ? Object.entries(offsets as Offsets) : []) {
        committed.set(key, Math.max(offset, committed.get(key) ?? -1));
      }
    }
  }

  keysWithUnseen(): string[] {
    return [...new Set(this.#unseen().map(({ key }) => key))];
  }

  /** @throws PropertyViolated for a confirmed message that no poll has returned. */
  expectAllSeen(): void {
    const [lost] = this.#unseen();
    if (lost !== undefined) throw clash({ flaw: 'never polled' }, [lost]);
  }

  #unseen(): Entry[] {
    const polled = new Set(this.#polled.map(nameOf));
    return this.#confirmed.filter((entry) => !polled.has(nameOf(entry)));
  }

  #expectNoGap(poll: Exchange, committed: ReadonlyMap<string, number>): void {
    const next = { ...(poll.request.offsets as Offsets) };
    for (const entry of polledIn(poll)) {
      const { key, offset } = entry;
      const from = next[key] ?? 0;
      if (offset < from) throw clash({ flaw: 'went back', from }, [entry]);
      // A log may forget its beginning, as far as that is committed.
      const skipped = this.#between(key, from === 0 ? (committed.get(key) ?? -1) : from - 1, offset);
      if (skipped !== undefined) throw clash({ flaw: 'skipped', from }, [skipped, entry]);
      next[key] = offset + 1;
    }
  }

  #expectCommitted(list: Exchange, committed: ReadonlyMap<string, number>): void {
    for (const [key, offset] of Object.entries((list.reply.offsets ?? {}) as Offsets)) {
      const skipped = this.#between(key, committed.get(key) ?? -1, offset);
      if (skipped !== undefined)
        throw clash({ flaw: 'uncommitted' }, [skipped, { key, offset, msg: null, exchange: list }]);
    }
  }

  #between(key: string, after: number, before: number): Entry | undefined {
    if (before <= after + 1) return undefined;
    return [...(this.#logs.get(key)?.values() ?? [])].find(({ offset }) => offset > after && offset < before);
  }
}

function nameOf({ key, msg }: Pick<Entry, 'key' | 'msg'>): string {
  return `${key} ${identityOf(msg)}`;
}

function clash(flaw: LogFlaw, entries: readonly Entry[]): PropertyViolated {
  return new PropertyViolated(oneLog, {
    kind: 'log-clash',
    ...flaw,
    entries: entries.map(({ key, offset, msg, exchange }) => ({
      key,
      offset,
      msg: formatValue(msg),
      exchange: seen(exchange),
    })),
    evidence: shownClash(entries.map(({ exchange }) => exchange)),
  });
}
