import { kvModel } from 'porcupine-ts';
import { known } from '../../base/assert.ts';
import { checkLinearizable, type NotLinearizable } from '../../checker/check-linearizable.ts';
import { describeKv, type KvOperation } from '../../checker/kv-history.ts';
import type { Rule } from '../../contract/contract.ts';
import { durableWrites, exactlyOnce, freshReads, linearizability, wholeValues } from '../../contract/services.ts';
import { DURING_RUN } from '../../verdict/during-run.ts';
import { Inconclusive, PropertyViolated } from '../lab-test/failure.ts';
import type { AppliedLog } from '../servers/applied-log.ts';
import { kvEvidence } from './kv-evidence.ts';
import { fateOf, isReplacedSince, type Miss, missOf, precedes, wasOnceCurrent } from './lost-writes.ts';

/** People do not read more operations than this. */
const SHOWN_MAX = 8;

interface Explanation {
  property: Rule;
  message: string;
  expected: string;
}

/** The message says only what the clients see, since a server may still have the write. */
const LOST: Explanation = {
  property: durableWrites,
  message: 'an acknowledged write is missing',
  expected: 'every get reflects the writes that completed before it was called',
};

/** The write never returned, so only a get tells that it had taken effect. */
const LOST_AFTER_READ: Explanation = {
  ...LOST,
  message: 'a write that a get had shown is missing',
  expected: 'every get reflects the writes that earlier gets have shown',
};

/** No later get tells whether the write is gone, or whether this get was stale. */
const MISSED: Explanation = { ...LOST, message: 'a get missed an acknowledged write' };

const STALE: Explanation = {
  property: freshReads,
  message: 'a get returned a stale value',
  expected: 'every get reflects the writes that completed before it was called',
};

const TWICE: Explanation = {
  property: exactlyOnce,
  message: 'an append took effect twice',
  expected: 'each appended string appears in the value exactly once',
};

const MADE_UP: Explanation = {
  property: wholeValues,
  message: 'a get returned a value that no order of the writes produces',
  expected: 'the last put followed by the appends since, each of them intact',
};

const NO_ORDER: Explanation = {
  property: linearizability,
  message: 'the history of the clients’ operations is not linearizable',
  expected: 'a single order of all operations, in which each takes effect between its call and its return',
};

/**
 * @param logs where the operations were applied, as far as the harness sees it: for the evidence.
 * @throws PropertyViolated when the history is not linearizable, and Inconclusive when the checker cannot tell.
 */
export function expectLinearizable(operations: readonly KvOperation[], logs: readonly AppliedLog[] = []): void {
  const verdict = checkLinearizable(kvModel, operations);
  if (verdict.outcome === 'ok') return;
  if (verdict.outcome === 'unknown') {
    throw new Inconclusive(DURING_RUN.hardHistory, linearizability, verdict.reason);
  }
  const { property, message, expected } = explain(operations, verdict);
  const shown = shownOf(verdict).map((place) => `  ${describeKv(known(operations[place], `operation ${place}`))}`);
  throw new PropertyViolated(property, {
    message,
    expected,
    actual: verdict.reason,
    remarks: [
      { text: [`of ${operations.length} operations, these conflict:`, ...shown].join('\n'), isInExplanation: true },
    ],
    evidence: kvEvidence(operations, verdict.culprits, { logs, isTwice: property === exactlyOnce }),
  });
}

/** The operations to show: the witness, or only those that clash where a witness has many. */
function shownOf({ witness, culprits }: NotLinearizable): readonly number[] {
  return witness.length <= SHOWN_MAX ? witness : [...culprits].sort((a, b) => a - b);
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
