import type { Operation } from '../src/index.ts';
import { isLinearizableByTrial } from './brute-force.ts';
import type { AnyModel } from './searched.ts';

/** An operation of any of the models, with the members that the claims look at. */
export type Op = Operation<{ op: string; value?: unknown; item?: unknown; version?: number }, unknown>;

/** What a sentence says, as a test of the history. It gets the operations that the sentence names, in their order. */
type Claim = (history: Op[], ...named: Op[]) => boolean;

/** Patterns for whole sentences, in which `@` stands for an operation. They share no code with the checker. */
export type Claims = Record<string, Claim>;

const precedes = (a: Op, b: Op) => a.returnAt !== undefined && a.returnAt < b.callAt;
const partsOf = (get: Op): unknown[] => String(get.output).match(/[^;]*;/g) ?? [];
const placeIn = (get: Op, write: Op) => partsOf(get).indexOf(write.input.value);
const shows = (get: Op, write: Op) => placeIn(get, write) >= 0;
const firstDifference = (a: Op, b: Op) => partsOf(a).findIndex((part, i) => part !== (partsOf(b)[i] ?? part));
const putsOf = (history: Op[]) => history.filter(({ input }) => input.op === 'put');
/** The text of the put with which a get's value begins. */
const baseOf = (history: Op[], get: Op) => putsOf(history).find((put) => placeIn(get, put) === 0)?.input.value ?? '';

/** The operation is the put of this text, a get that begins with the text, or an append that such a get shows. */
function belongsTo(history: Op[], base: unknown, op: Op): boolean {
  if (op.input.op === 'put') return op.input.value === base;
  const gets = op.input.op === 'get' ? [op] : history.filter((get) => shows(get, op));
  return gets.some((get) => baseOf(history, get) === base);
}

const isReplacedBy = (history: Op[], base: unknown, put: Op) =>
  base === '' || history.some((op) => belongsTo(history, base, op) && precedes(op, put));

function staleClaim(verb: 'returned' | 'builds on'): Claim {
  return (history, get, ...others) => {
    const newer = others.pop()!;
    const [put, since = put] = others;
    const base = put?.input.value ?? '';
    const newBase = newer.input.value ?? baseOf(history, newer);
    const newPut = putsOf(history).find(({ input }) => input.value === newBase)!;
    const isOlder =
      since === undefined || (belongsTo(history, base, since) && (precedes(since, newer) || precedes(since, newPut)));
    return (
      baseOf(history, get) === base &&
      (get.output === base) === (verb === 'returned') &&
      newBase !== base &&
      isOlder &&
      precedes(newer, get)
    );
  };
}

const REPLACED =
  '(the initial value|the value of @)( .written before @ returned.)?, but @ had (replaced it|already returned a newer one) before that get was called';
const FROM_FUTURE = '@ shows what @ wrote, but had returned before that was called';

export const textClaims: Claims = {
  '@ took effect more than once: @ shows it again': (_, append, get) =>
    partsOf(get).filter((part) => part === append.input.value).length > 1,
  '@ took effect more than once: @ had shown it before @ was called, and @ shows it again behind that put': (
    history,
    append,
    first,
    put,
    second,
  ) =>
    shows(first, append) &&
    precedes(first, put) &&
    shows(second, append) &&
    belongsTo(history, put.input.value, second),
  'two gets disagree on what came before @: @ and @ show it behind different beginnings': (_, append, a, b) =>
    shows(a, append) && shows(b, append) && partsOf(a)[0] !== partsOf(b)[0],
  'two gets disagree on which write came first: @ shows ".+" where @ shows ".+"': (_, a, b) =>
    firstDifference(a, b) === 0,
  'two gets disagree on which write came next: after the same beginning, @ shows ".+" where @ shows ".+"': (_, a, b) =>
    firstDifference(a, b) > 0,
  "@ was acknowledged before @ was called, but that get('s value lacks it| does not show it(; @ does, behind the same beginning)?)":
    (history, append, get, other) =>
      precedes(append, get) &&
      !shows(get, append) &&
      (other === undefined
        ? isReplacedBy(history, baseOf(history, get), append)
        : shows(other, append) && String(other.output).startsWith(String(get.output))),
  '@ was acknowledged before @ was called, but @ shows that append (without the earlier one|on top of a value from before the put)':
    (history, write, append, get) =>
      precedes(write, append) &&
      shows(get, append) &&
      !shows(get, write) &&
      isReplacedBy(history, baseOf(history, get), write),
  '@ had returned before @ was called, but gets show it behind that .@ shows the order.': (_, a, b, get) =>
    precedes(a, b) && shows(get, b) && placeIn(get, a) > placeIn(get, b),
  '@ was called after @ had returned, but shows less': (_, late, early) =>
    precedes(early, late) && partsOf(late).length < partsOf(early).length,
  [`@ returned ${REPLACED}`]: staleClaim('returned'),
  [`@ builds on ${REPLACED}`]: staleClaim('builds on'),
  'the initial value and the value of @ were both in place before and after each other: @ had returned before @ was called':
    (history, put, a, b) => belongsTo(history, put.input.value, a) && belongsTo(history, '', b) && precedes(a, b),
  'the value of @ and the value of @ were both in place before and after each other: @ had returned before @ was called, and @ before @':
    (history, a, b, firstB, lastA, firstA, lastB) =>
      [firstA, lastA].every((op) => belongsTo(history, a.input.value, op)) &&
      [firstB, lastB].every((op) => belongsTo(history, b.input.value, op)) &&
      precedes(firstB, lastA) &&
      precedes(firstA, lastB),
  [FROM_FUTURE]: (_, get, write) => shows(get, write) && precedes(get, write),
  '@ returned ".+"( behind its first \\d+ characters)?, which nobody had written': (history, get) =>
    history.some((write) => shows(get, write) && precedes(get, write)),
};

/** The sentences of the search, checked by trying every order. */
export function searchClaims(model: AnyModel): Claims {
  const states = '(; just before it returned, the state could be .+)?';
  /** Is the history legal up to the return of an operation, if that was called at this time? */
  const fits = (history: Op[], last: Op, callAt: number) => {
    const known = (op: Op) =>
      op.returnAt! < last.returnAt! || (op.returnAt === last.returnAt && history.indexOf(op) < history.indexOf(last));
    const others = history.filter((op) => op !== last && !precedes(last, op));
    return isLinearizableByTrial(model, [
      { ...last, callAt },
      ...others.map((op) => (known(op) ? op : { ...op, returnAt: undefined })),
    ]);
  };
  return {
    [`@ fits in no order of the operations${states}`]: (history, op) => !fits(history, op, op.callAt),
    [`@ shows (the initial state|what @ wrote), but its result was out of date when it was called${states}`]: (
      history,
      get,
      write,
    ) =>
      (get.output === (write?.input.value ?? '') || shows(get, write)) &&
      !fits(history, get, get.callAt) &&
      fits(history, get, -100),
    [FROM_FUTURE + states]: textClaims[FROM_FUTURE]!,
  };
}

/** At this moment, the dequeues that have been called cannot have taken all items that were acknowledged before `before`. */
function isLeftOver(history: Op[], before: number, at: number): boolean {
  const called = history.filter(({ input, callAt }) => input.op === 'dequeue' && callAt <= at);
  const left = history.filter(
    ({ input, returnAt }) =>
      input.op === 'enqueue' && returnAt! < before && !called.some(({ output }) => output === input.item),
  );
  return left.length > called.filter(({ output }) => output === undefined).length;
}

function isStillQueued(history: Op[], { input: { item } }: Op, dequeue: Op): boolean {
  const takers = history.filter(({ output }) => output === item);
  const unknown = history.filter(({ input, output }) => input.op === 'dequeue' && output === undefined);
  return (takers.length > 0 ? takers : unknown).every((other) => precedes(dequeue, other));
}

export const queueClaims: Claims = {
  '@ returned an item that nobody had enqueued': (history, dequeue) =>
    history.every((op) => op.input.item !== dequeue.output || precedes(dequeue, op)),
  '@ and @ both returned the item of @': (_, a, b, { input }) =>
    a !== b && a.output === input.item && b.output === input.item,
  '@ skipped an item that nobody had dequeued: @ had returned before @ was called': (history, dequeue, older, newer) =>
    dequeue.output === newer.input.item && precedes(older, newer) && isStillQueued(history, older, dequeue),
  '@ skipped an item: the other dequeues cannot have taken all items that were acknowledged before @ was called': (
    history,
    dequeue,
    enqueue,
  ) => dequeue.output === enqueue.input.item && isLeftOver(history, enqueue.callAt, dequeue.returnAt!),
  '@ found the queue empty, but @ had returned before it was called, and nobody had dequeued that item': (
    history,
    dequeue,
    enqueue,
  ) => dequeue.output === null && precedes(enqueue, dequeue) && isStillQueued(history, enqueue, dequeue),
  '@ found the queue empty, but at every moment of that call, some acknowledged item had not been dequeued': (
    history,
    { output, callAt, returnAt },
  ) =>
    output === null &&
    Array.from({ length: returnAt! - callAt + 1 }, (_, i) => callAt + i).every((at) => isLeftOver(history, at, at)),
};

const found = (get: Op) => get.output as { value: string; version: number };
/** The version and value that an operation proves to have existed. */
const proved = (op: Op) => (op.output === 'OK' ? { value: op.input.value, version: op.input.version! + 1 } : found(op));

/** The puts that may have created a version by the time at which an operation returned. */
const creatorsOf = (history: Op[], version: number, op: Op) =>
  history.filter((put) => put.input.version === version - 1 && (put.output ?? 'OK') === 'OK' && !precedes(op, put));

const needsUncreatedVersion: Claim = (history, op) =>
  Array.from({ length: proved(op).version }, (_, i) => i + 1).some(
    (version) => creatorsOf(history, version, op).length === 0,
  );

export const versionClaims: Claims = {
  '@ needs a version above \\d+, but (no put had created one|@ was refused, and no other put had replaced that version)':
    needsUncreatedVersion,
  '@ returned a value that nobody had written as version \\d+': (history, get) =>
    creatorsOf(history, found(get).version, get).every(({ input }) => input.value !== found(get).value),
  '@ was refused for its version, although there was no such key': (history, put) =>
    put.output === 'ErrVersion' && creatorsOf(history, 1, put).every((creator) => !precedes(creator, put)),
  '@ was refused, although its version was the right one all the while(, as @ shows)?': (history, put) =>
    put.output === 'ErrVersion' && !history.some((op) => precedes(op, put) && proved(op).version > put.input.version!),
  '@ had returned before @ was called, but the versions allow only the opposite order': (_, op, put) =>
    precedes(op, put) && proved(op).version > put.input.version!,
  '@ and @ both replaced version \\d+: only one can have found it': (_, a, b) =>
    a !== b && a.output === 'OK' && b.output === 'OK' && a.input.version === b.input.version,
  '@ and @ have different values for version \\d+': (_, a, b) =>
    proved(a).version === proved(b).version && proved(a).value !== proved(b).value,
  '@ returned an old value: @ had (shown a newer one|replaced it) before that get was called': (_, get, newer) =>
    precedes(newer, get) && found(get).version < proved(newer).version,
  '@ found no key: @ had (shown|written) it before that call': (_, op, newer) =>
    (op.output === 'ErrNoKey' || found(op).version === 0) && precedes(newer, op) && proved(newer).version > 0,
  '@ was refused, but took effect: @ shows that': (_, put, get) =>
    put.output === 'ErrVersion' && found(get).value === put.input.value,
  [FROM_FUTURE]: (_, get, put) => precedes(get, put) && found(get).value === put.input.value,
  '@ replaced a version that was gone: @ had shown that before that put was called': (_, put, newer) =>
    put.output === 'OK' && precedes(newer, put) && proved(newer).version > put.input.version!,
};
