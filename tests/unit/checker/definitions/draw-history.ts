import type { RandomStream } from '../../../../src/base/random.ts';
import type { Access, Operation, Value } from '../../../../src/checker/history.ts';

export interface Shape {
  /** The keys that are lists. The others of x and y are registers. */
  readonly lists: string;
  readonly accessesMax: number;
  /** True when a value may be written more than once. */
  readonly repeats?: boolean;
}

/** A transaction while it runs. */
interface Running {
  readonly client: number;
  readonly accesses: Access[];
  readonly length: number;
  readonly callAt: number;
  readonly snapshot: readonly Write[];
  readonly vector: Record<string, number>;
}

interface Write {
  readonly key: string;
  readonly value: Value;
}

const KEYS = ['x', 'y'];
const CLIENTS = [1, 2, 3];

/**
 * A history of up to six transactions of three clients, from a store with drawn faults: it may write at once or at the
 * commit, keep aborted writes, hide a transaction's own writes, and show old states. In some histories one read is then
 * changed. So many histories are legal, and many others nearly so.
 */
export function drawHistory(random: RandomStream, shape: Shape): Operation[] {
  const [writesAtOnce, keepsAborted, hidesOwn] = [random.chance(0.4), random.chance(0.2), random.chance(0.15)];
  const [usesSnapshots, lags, overlaps] = [random.chance(0.5), random.chance(0.5), random.chance(0.7)];
  const history: Operation[] = [];
  const running: Running[] = [];
  let log: Write[] = [];
  let [left, now, values] = [random.chance(0.02) ? 6 : random.int(2, 5), 0, 0];

  const writesOf = ({ accesses }: Running) => accesses.filter((access) => access.op !== 'read');
  const step = (transaction: Running): Access => {
    const key = random.pick(KEYS);
    const isList = shape.lists.includes(key);
    if (random.chance(0.5)) {
      const value = shape.repeats && random.chance(0.5) ? random.pick([1, 1, 2, isList ? 1 : null]) : ++values;
      const write = { op: isList ? 'append' : 'write', key, value } as const;
      if (writesAtOnce) log.push(write);
      return write;
    }
    const state = usesSnapshots ? transaction.snapshot : log;
    const own = hidesOwn ? [] : writesOf(transaction).filter((write) => !state.includes(write));
    const held = [...state, ...own].filter((write) => write.key === key).map(({ value }) => value);
    return { op: 'read', key, value: isList ? held : (held.at(-1) ?? null), watch: random.chance(0.5) };
  };
  const end = (transaction: Running): void => {
    const { client, accesses, callAt, vector } = transaction;
    const fate = random.pick(['ok', 'ok', 'ok', 'ok', 'ok', 'ok', 'unknown', 'aborted']);
    const commits = fate === 'ok' || (fate === 'unknown' ? random.chance(0.6) : keepsAborted);
    if (commits && !writesAtOnce) log.push(...writesOf(transaction));
    if (!commits) log = log.filter((write) => !accesses.includes(write as Access));
    const ending = { returnAt: now, aborted: fate === 'aborted', notified: KEYS.filter(() => random.chance(0.15)) };
    history.push({ client, accesses, callAt, vector, ...(fate === 'unknown' ? {} : ending) });
  };

  for (; left > 0 || running.length > 0; now += random.int(0, 1)) {
    const client = random.pick(overlaps || running.length === 0 ? CLIENTS : running.map((each) => each.client));
    const transaction = running.find((each) => each.client === client);
    if (transaction === undefined) {
      if (left === 0) continue;
      left--;
      if (history.some((each) => each.client === client && (each.returnAt ?? each.callAt) === now)) now++;
      const snapshot = log.slice(0, lags ? random.int(Math.max(0, log.length - 3), log.length) : undefined);
      const seen = (lags && history.length > 0 ? random.pick(history) : history.at(-1))?.vector ?? {};
      const vector = { ...seen, [client]: (seen[client] ?? 0) + 1 };
      running.push({ client, accesses: [], length: random.int(1, shape.accessesMax), callAt: now, snapshot, vector });
    } else if (transaction.accesses.length < transaction.length) transaction.accesses.push(step(transaction));
    else end(running.splice(running.indexOf(transaction), 1)[0]!);
  }
  if (random.chance(0.4)) changeOneRead(random, history);
  if (random.chance(0.1)) Object.assign(random.pick(history).vector!, { [random.pick(CLIENTS)]: random.int(1, 2) });
  return history;
}

function changeOneRead(random: RandomStream, history: readonly Operation[]): void {
  const accesses = history.flatMap((operation) => operation.accesses);
  const reads = accesses.filter(({ op }) => op === 'read');
  if (reads.length === 0) return;
  const read = random.pick(reads);
  const written = accesses.filter(({ op, key }) => op !== 'read' && key === read.key).map(({ value }) => value);
  const other = written.length === 0 || random.chance(0.05) ? 99 : random.pick(written);
  if (!Array.isArray(read.value)) return void Object.assign(read, { value: random.chance(0.2) ? null : other });
  const list = [...read.value];
  const moved = list.splice(random.int(0, list.length), random.int(0, 1));
  list.splice(random.int(0, list.length), 0, ...random.pick([moved, moved, [], [other]]));
  Object.assign(read, { value: list });
}
