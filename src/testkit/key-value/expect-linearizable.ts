import { checkOperations, kvModel } from 'porcupine-ts';
import { known } from '../../base/assert.ts';
import type { Rule } from '../../base/contract.ts';
import { checkLinearizable, type NotLinearizable } from '../../checker/check-linearizable.ts';
import type { KvOperation } from '../../checker/kv-history.ts';
import { endOf, precedes, wrongRead } from '../../checker/wrong-read.ts';
import { durableWrites, exactlyOnce, freshReads, linearizability, wholeValues } from '../contract/services.ts';
import { PropertyViolated } from '../lab-test/failure.ts';
import { Inconclusive } from '../lab-test/inconclusive.ts';
import { anomalyIn } from '../lab-test/observations/anomalies.ts';
import type { AnomalyName } from '../lab-test/observations/history-anomalies.ts';
import { type NearMiss, remark } from '../lab-test/remarks.ts';
import type { AppliedLog } from '../servers/applied-log.ts';
import { kvEvidence } from './kv-evidence.ts';
import { besideNearestWrite } from './nearest-write.ts';

/** People do not read more operations than this. */
const SHOWN_MAX = 8;
/** Of the gets that conflict, the last ones are the surprising ones. */
const GETS_MAX = 3;

interface Explanation {
  property: Rule;
  anomaly: AnomalyName;
}

const LOST: Explanation = { property: durableWrites, anomaly: 'lost' };
const LOST_AFTER_READ: Explanation = { property: durableWrites, anomaly: 'lost-after-read' };
const MISSED: Explanation = { property: durableWrites, anomaly: 'missed' };
const STALE: Explanation = { property: freshReads, anomaly: 'stale' };
const TWICE: Explanation = { property: exactlyOnce, anomaly: 'twice' };
const MADE_UP: Explanation = { property: wholeValues, anomaly: 'never-written' };
const NO_ORDER: Explanation = { property: linearizability, anomaly: 'no-order' };

/**
 * @param logs where the operations were applied, as far as the harness sees it: for the evidence.
 * @throws PropertyViolated when the history is not linearizable, and Inconclusive when the checker cannot tell.
 */
export function expectLinearizable(operations: readonly KvOperation[], logs: readonly AppliedLog[] = []): void {
  const verdict = checkLinearizable(kvModel, operations);
  if (verdict.outcome === 'ok') return;
  if (verdict.outcome === 'unknown') {
    throw new Inconclusive(linearizability, { kind: 'undecided-history', reason: verdict.reason });
  }
  const explanation = explain(operations, verdict);
  const { property } = explanation;
  const at = (place: number) => known(operations[place], `operation ${place}`);
  // The checker's rules need unique texts, and name only the first conflict that they find.
  const gets = verdict.culprits.map(at).filter(({ input, output }) => input.op === 'get' && output !== undefined);
  const found = gets.slice(-GETS_MAX).flatMap((get) => wrongRead(operations, get) ?? []);
  const wrong = found.findLast(({ kind }) => explanation === NO_ORDER || kind === 'twice');
  const anomaly = wrong?.kind ?? explanation.anomaly;
  const culprits =
    wrong && anomaly !== explanation.anomaly ? [wrong.write ?? [], wrong.read].flat() : verdict.culprits.map(at);
  const shown = new Set([...shownOf(verdict).map(at), ...culprits]);
  const nearest = anomaly === 'never-written' ? besideNearestPut(operations, gets.at(-1)) : undefined;
  throw new PropertyViolated(property, {
    ...anomalyIn(
      operations.filter((operation) => shown.has(operation)),
      anomaly,
    ),
    remarks: [
      remark(nearest ? { kind: 'nearest-write', ...nearest } : { kind: 'contradiction', reason: verdict.reason }),
    ],
    evidence: kvEvidence(culprits, { logs, isTwice: anomaly === 'twice' || anomaly === 'twice-or-late' }),
  });
}

function besideNearestPut(operations: readonly KvOperation[], get: KvOperation | undefined): NearMiss | undefined {
  const puts = operations.flatMap(({ input }) =>
    input.op === 'put' && input.key === get?.input.key ? input.value : [],
  );
  // Appends may follow the whole text of a put.
  const value = get?.output ?? '';
  return puts.some((text) => text !== '' && value.startsWith(text)) ? undefined : besideNearestWrite(value, puts);
}

/** The operations to show: the witness, or only those that clash where a witness has many. */
function shownOf({ witness, culprits }: NotLinearizable): readonly number[] {
  return witness.length <= SHOWN_MAX ? witness : culprits;
}

function explain(operations: readonly KvOperation[], { anomaly, culprits }: NotLinearizable): Explanation {
  const conflicting = culprits.map((place) => known(operations[place], `operation ${place}`));
  switch (anomaly) {
    case 'dup':
      return TWICE;
    case 'enclosed':
    case 'stale-read':
    case 'order-read':
    case 'lost-append': {
      const get = known(conflicting.pop(), 'the get');
      // The search names only the get, and has proved that its value is stale.
      return conflicting.length === 0 ? STALE : explainMiss(missOf(operations, get, conflicting), anomaly);
    }
    case 'fork':
      return explainFork(operations, conflicting.slice(-2));
    case 'phantom':
    case 'torn':
    case 'put-inside':
    case 'future-read':
      return MADE_UP;
    default:
      return NO_ORDER;
  }
}

function explainMiss(miss: Miss, anomaly: NotLinearizable['anomaly']): Explanation {
  const fates = miss.writes.map((write) => fateOf(miss, write));
  const lost = miss.writes.filter((_, place) => fates[place] === 'lost');
  if (lost.length > 0) return explainLoss(lost);
  if (anomaly === 'lost-append' && !fates.includes('kept')) return MISSED;
  if (wasOnceCurrent(miss)) return STALE;
  return miss.writes.some((write) => precedes(write, miss.get)) ? { ...MISSED, property: freshReads } : NO_ORDER;
}

/** The value has gone another way between two gets, so a write of the first is lost unless it shows up again. */
function explainFork(operations: readonly KvOperation[], gets: readonly KvOperation[]): Explanation {
  const [earlier, later] = gets.toSorted((a, b) => a.callAt - b.callAt);
  if (earlier === undefined || later === undefined) return NO_ORDER;
  const miss = missOf(operations, later, [earlier]);
  const lost = miss.writes.filter((write) => fateOf(miss, write) !== 'kept');
  return lost.length === 0 || isReplacedSince(miss, earlier) ? NO_ORDER : explainLoss(lost);
}

function explainLoss(writes: readonly KvOperation[]): Explanation {
  return writes.some(({ returnAt }) => returnAt !== undefined) ? LOST : LOST_AFTER_READ;
}

const NEVER = Number.POSITIVE_INFINITY;
/** A value is not called stale if the search for its moment takes more transitions than this. */
const STALENESS_STEPS_MAX = 200_000;
/** Each missing write is looked for in all gets, so only this many of the oldest and of the newest ones are followed. */
const FOLLOWED_MAX = 8;

/** A get that lacks writes which it should show. */
export interface Miss {
  /** All operations on the get's key. */
  readonly history: readonly KvOperation[];
  readonly get: KvOperation;
  /** The operations that conflict with the get: writes, and gets that show writes. */
  readonly others: readonly KvOperation[];
  readonly writes: readonly KvOperation[];
}

/** Finds the writes that a get lacks, among those that the other operations are or show. */
function missOf(operations: readonly KvOperation[], get: KvOperation, others: readonly KvOperation[]): Miss {
  const history = operations.filter(({ input }) => input.key === get.input.key);
  const earlierGets = others.filter((other) => other.input.op === 'get' && precedes(other, get));
  const isKnown = (write: KvOperation): boolean =>
    others.includes(write) || earlierGets.some((earlier) => shows(earlier, write));
  const missing = history.filter((write) => write.input.op !== 'get' && isKnown(write) && !shows(get, write));
  const writes = missing.filter((_, place) => place < FOLLOWED_MAX || place >= missing.length - FOLLOWED_MAX);
  return { history, get, others, writes };
}

/** Did the write show up again, or is it gone for good? `unknown` if the history does not tell. */
function fateOf({ history, get, writes }: Miss, write: KvOperation): 'kept' | 'lost' | 'unknown' {
  const later = history.filter(
    (other) => other.input.op === 'get' && other.returnAt !== undefined && precedes(get, other),
  );
  // Once a text has been written again, a get does not tell which of the writes it shows.
  const witnessesOf = (original: KvOperation): KvOperation[] => {
    const isRepeat = (other: KvOperation): boolean =>
      other.input.op !== 'get' && precedes(get, other) && textOf(other) === textOf(original);
    const repeatedAt = firstCall(history.filter(isRepeat));
    return later.filter((other) => endOf(other) < repeatedAt);
  };
  if (witnessesOf(write).some((other) => shows(other, write))) return 'kept';

  // A put that can have followed the write explains its absence. If the get missed that put too, the get was behind.
  const puts = history.filter(({ input }) => input.op === 'put');
  const replacements = puts.filter((put) => !precedes(put, write) && !beginsWith(get, put, puts));
  const missedPuts = replacements.filter((put) => precedes(put, get) || writes.includes(put));
  if (missedPuts.some((put) => witnessesOf(put).some((other) => beginsWith(other, put, puts)))) return 'kept';
  const nextPutAt = firstCall(puts.filter((put) => put.callAt > get.callAt));
  const isReplaced = (other: KvOperation): boolean => replacements.some((put) => beginsWith(other, put, puts));
  if (later.some((other) => endOf(other) < nextPutAt && !isReplaced(other))) return 'lost';

  // A value that is merely old has no append that began after the write had taken effect.
  const writtenBy = history.reduce(
    (at, other) => (shows(other, write) ? Math.min(at, endOf(other)) : at),
    endOf(write),
  );
  const isNewer = (other: KvOperation): boolean =>
    other.input.op === 'append' && other.input.value !== '' && other.callAt > writtenBy;
  return history.some((other) => isNewer(other) && shows(get, other)) ? 'lost' : 'unknown';
}

/** Does the get begin with a put that can have replaced the value of an earlier get? */
function isReplacedSince({ history, get }: Miss, earlier: KvOperation): boolean {
  const puts = history.filter(({ input }) => input.op === 'put');
  return puts.some((put) => !precedes(put, earlier) && beginsWith(get, put, puts) && !beginsWith(earlier, put, puts));
}

/** Would the get have been right, had it been called earlier? */
function wasOnceCurrent({ history, get, others }: Miss): boolean {
  const before = history.filter(
    (other) => other.input.op !== 'get' || endOf(other) < endOf(get) || others.includes(other),
  );
  const early = { ...get, callAt: firstCall(history) };
  return (
    checkOperations(kvModel, [...before, early], { diagnose: false, maxSteps: STALENESS_STEPS_MAX }).outcome === 'ok'
  );
}

function firstCall(operations: readonly KvOperation[]): number {
  return operations.reduce((first, { callAt }) => Math.min(first, callAt), NEVER);
}

function textOf({ input }: KvOperation): string {
  return input.op === 'get' ? '' : input.value;
}

function shows(get: KvOperation, write: KvOperation): boolean {
  return get.input.op === 'get' && !precedes(get, write) && (get.output ?? '').includes(textOf(write));
}

/** A value begins with an empty put only if it begins with none of the other puts. */
function beginsWith(get: KvOperation, put: KvOperation, puts: readonly KvOperation[]): boolean {
  const fits = (other: KvOperation): boolean => !precedes(get, other) && (get.output ?? '').startsWith(textOf(other));
  return fits(put) && (textOf(put) !== '' || !puts.some((other) => textOf(other) !== '' && fits(other)));
}
