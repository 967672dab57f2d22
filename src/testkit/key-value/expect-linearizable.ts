import { kvModel } from 'porcupine-ts';
import { known } from '../../base/assert.ts';
import { checkLinearizable, type NotLinearizable } from '../../checker/check-linearizable.ts';
import type { KvOperation } from '../../checker/kv-history.ts';
import { precedes, wrongRead } from '../../checker/wrong-read.ts';
import type { Rule } from '../../contract/contract.ts';
import { durableWrites, exactlyOnce, freshReads, linearizability, wholeValues } from '../../contract/services.ts';
import { Inconclusive, PropertyViolated } from '../lab-test/failure.ts';
import { type AnomalyName, anomalyIn } from '../lab-test/observations/anomalies.ts';
import type { AppliedLog } from '../servers/applied-log.ts';
import { kvEvidence } from './kv-evidence.ts';
import { fateOf, isReplacedSince, type Miss, missOf, wasOnceCurrent } from './lost-writes.ts';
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
    throw new Inconclusive('hard-history', linearizability, verdict.reason);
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
    remarks: [{ text: nearest ?? verdict.reason, isSummary: true }],
    evidence: kvEvidence(culprits, { logs, isTwice: anomaly === 'twice' || anomaly === 'twice-or-late' }),
  });
}

function besideNearestPut(operations: readonly KvOperation[], get: KvOperation | undefined): string | undefined {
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
