import { type Operation as ModelOperation, ParseError } from 'porcupine-ts';
import type { Access, Operation, Value } from '../history.ts';
import { EdnSet, nameOf } from './edn.ts';
import { refuseForeignReads } from './foreign-workloads.ts';
import type { JepsenHistory, JepsenOperation } from './jepsen.ts';
import { asValue, isPair, isTransaction, type Step } from './jepsen-values.ts';
import type { Lined } from './json-lines.ts';

/** The input of an operation on an object, and the output that its `ok` says. */
type AsCall = (operation: JepsenOperation) => [input: object, output?: unknown];

const write: AsCall = ({ value }) => [{ op: 'write', value: asValue(value) }];

/** Id of an object → Jepsen's names of its operations. The first object that has all names of a history is its default. */
const CALLS: Readonly<Record<string, Readonly<Record<string, AsCall>>>> = {
  'cas-register': {
    read: ({ value }) => [{ op: 'read' }, { value: asValue(value) }],
    write,
    cas(operation) {
      const [from, to] = swapOf(operation);
      return [{ op: 'cas', from: asValue(from), to: asValue(to) }, { swapped: true }];
    },
  },
  register: { read: ({ value }) => [{ op: 'read' }, asValue(value)], write },
  // Knossos' mutex has no owner, since a client gets another process number after each timeout.
  lock: {
    acquire: () => [{ op: 'acquire', holder: 'a client' }, true],
    release: () => [{ op: 'release', holder: 'a client' }, true],
  },
  queue: {
    enqueue: ({ value }) => [{ op: 'enqueue', item: asValue(value) }],
    dequeue: ({ value }) => [{ op: 'dequeue' }, asValue(value)],
  },
  counter: {
    add: ({ value }) => [{ op: 'add', amount: value }],
    read: ({ value }) => [{ op: 'get' }, value ?? 0],
  },
};

/** The level or object that a history is about. @throws ParseError for operations that none of them has. */
export function subjectOfJepsen(history: JepsenHistory): string {
  if (history.some(({ f }) => f === 'txn') || history.every(({ value }) => isTransaction(value))) {
    return 'strict-serializability';
  }
  refuseForeignReads(history);
  let fitting = Object.entries(CALLS);
  for (const { f, line } of history) {
    fitting = fitting.filter(([, calls]) => Object.hasOwn(calls, f));
    if (fitting.length > 0) continue;
    const names = new Set(Object.values(CALLS).flatMap(Object.keys));
    throw new ParseError(line, `operations of one object: ${[...names].join(', ')}; or txn`, `:${f}`);
  }
  return fitting[0]![0];
}

/**
 * Operations on an object, as `OBJECTS` describes it, each with its key. Failed ones had no effect, and are left out.
 *
 * @throws ParseError for an operation that the object does not have.
 */
export function asObjectOperations(history: JepsenHistory, object: string): Lined<ModelOperation<unknown, unknown>>[] {
  const calls = new Map(Object.entries(CALLS[object] ?? {}));
  return history
    .filter(({ aborted }) => !aborted)
    .map((operation) => {
      const { line, process: clientId, f, key, callAt, returnAt } = operation;
      const [input, output] = calls.get(f)?.(operation) ?? [];
      if (input === undefined) throw new ParseError(line, `an operation of a ${object}`, `:${f}`);
      if (key !== undefined) Object.assign(input, { key });
      return {
        line,
        operation: { clientId, callAt, returnAt, input, output: returnAt === undefined ? undefined : output },
      };
    });
}

/** The accesses of transactions, and of plain reads and writes, for consistency levels. */
export function asAccesses(history: JepsenHistory): Lined<Operation>[] {
  const [lists, registers, readAsLists] = [new Set<unknown>(), new Set<unknown>(), new Set<unknown>()];
  const keys = new Map<unknown, string>();
  for (const operation of history) {
    for (const [op, key, value] of stepsOf(operation)) {
      if (!keys.has(key)) keys.set(key, String(key));
      if (op === 'append') lists.add(key);
      else if (op === 'w' || op === 'write') registers.add(key);
      else if (Array.isArray(value)) readAsLists.add(key);
    }
  }
  // A list to which nobody appends may be read both as nil and as [].
  for (const key of readAsLists) if (!registers.has(key)) lists.add(key);
  return history.map((operation) => {
    const { line, process, callAt, returnAt, aborted } = operation;
    const around = { keys, lists, isSeen: returnAt !== undefined, line };
    const accesses = stepsOf(operation).map((step) => asAccess(step, around));
    return { line, operation: { client: process, accesses, callAt, returnAt, aborted } };
  });
}

/** A history whose registers do not begin with `nil`: it has a write of each, on line 0, before all else. */
export function withInitial(history: JepsenHistory, value: Value): JepsenHistory {
  const before = { line: 0, process: 'the start', callAt: -1, returnAt: -1, aborted: false, isFinal: false };
  const writes = new Map<string, JepsenOperation>();
  for (const { f, key, value: steps } of history) {
    const own =
      f === 'txn' && isTransaction(steps)
        ? steps.map(([, name]) => ({ f, key, value: [['w', name, value]] }))
        : [{ f: 'write', key, value }];
    for (const each of own) writes.set(JSON.stringify(each), { ...before, ...each });
  }
  return [...writes.values(), ...history];
}

/** The steps of an operation, with texts as their keys. */
function stepsOf(operation: JepsenOperation): Step[] {
  const { f, key, value, line } = operation;
  if (isTransaction(value) && (f === 'txn' || value.length > 0)) {
    return value.map(([op, name, own]) => [
      nameOf(op),
      `${key === undefined ? '' : `${key}/`}${nameOf(asValue(name))}`,
      own,
    ]);
  }
  if (f === 'txn') throw new ParseError(line, 'a transaction, such as [[:r 1 nil] [:w 1 2]]', JSON.stringify(value));
  if (f !== 'cas') return [[f, key ?? 'x', value]];
  const [from, to] = swapOf(operation);
  return [
    ['read', key ?? 'x', from],
    ['write', key ?? 'x', to],
  ];
}

function swapOf({ value, line }: JepsenOperation): [from: unknown, to: unknown] {
  if (isPair(value)) return value;
  throw new ParseError(line, '[old new] as the value of a :cas', JSON.stringify(value));
}

interface Surroundings {
  /** Each key once, so that all accesses share its text. */
  keys: ReadonlyMap<unknown, string>;
  /** The keys that are appended to. Before that they are read as `nil`. */
  lists: ReadonlySet<unknown>;
  /** Did the client see what it read? */
  isSeen: boolean;
  line: number;
}

function asAccess([op, name, value]: Step, { keys, lists, isSeen, line }: Surroundings): Access {
  const key = keys.get(name) ?? String(name);
  switch (op) {
    case 'r':
    case 'read': {
      if (!isSeen) return { op: 'read', key };
      const list = value ?? [];
      if (!lists.has(key) || !Array.isArray(list)) return { op: 'read', key, value: asValue(value) };
      if (list instanceof EdnSet)
        throw new ParseError(line, `a list as the value of ${key}`, 'a set, which has no order');
      return { op: 'read', key, value: list.some((element) => typeof element === 'object') ? list.map(asValue) : list };
    }
    case 'w':
    case 'write':
      return { op: 'write', key, value: asValue(value) };
    case 'append':
      return { op: 'append', key, value: asValue(value) };
    default:
      throw new ParseError(line, 'a read (:r), a write (:w) or an :append', `:${op}`);
  }
}
