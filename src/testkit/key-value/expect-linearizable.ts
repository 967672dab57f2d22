import { kvModel } from 'porcupine-ts';
import { known } from '../../base/assert.ts';
import { checkLinearizable, type NotLinearizable } from '../../checker/check-linearizable.ts';
import { describeKv, type KvOperation } from '../../checker/kv-history.ts';
import { precedes, type WrongRead, wrongRead } from '../../checker/wrong-read.ts';
import type { Rule } from '../../contract/contract.ts';
import { durableWrites, exactlyOnce, freshReads, linearizability, wholeValues } from '../../contract/services.ts';
import { DURING_RUN } from '../lab-test/during-run.ts';
import { Inconclusive, PropertyViolated } from '../lab-test/failure.ts';
import type { AppliedLog } from '../servers/applied-log.ts';
import { kvEvidence } from './kv-evidence.ts';
import { fateOf, isReplacedSince, type Miss, missOf, wasOnceCurrent } from './lost-writes.ts';
import { besideNearestWrite, type Comparison } from './nearest-write.ts';

/** People do not read more operations than this. */
const SHOWN_MAX = 8;
/** Of the gets that conflict, the last ones are the surprising ones. */
const GETS_MAX = 3;

interface Words {
  message: string;
  expected: string;
}

interface Explanation extends Words {
  property: Rule;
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
  message: 'a get returned a value that was never written',
  expected: 'the last put followed by the appends since, each of them intact',
};

const NO_ORDER: Explanation = {
  property: linearizability,
  message: 'the history of the clients’ operations is not linearizable',
  expected: 'a single order of all operations, in which each takes effect between its call and its return',
};

const TWICE_OR_LATE: Words = {
  message: 'an append took effect twice, or only after it had returned',
  expected: 'an append takes effect once, between its call and its return',
};

const WORDS: Record<WrongRead['kind'], Words> = {
  'never-written': MADE_UP,
  twice: TWICE,
  'twice-or-late': TWICE_OR_LATE,
  missed: MISSED,
};

/** What a read proves, for a test that has its own check of the value. */
export function wordsOf({ kind, read }: WrongRead): Words {
  const { message, expected } = WORDS[kind];
  return { message: read.input.op === 'append' ? message.replace(/^a get/, 'an append') : message, expected };
}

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
  const explanation = explain(operations, verdict);
  const { property } = explanation;
  const at = (place: number) => known(operations[place], `operation ${place}`);
  // The checker's rules need unique texts, and name only the first conflict that they find.
  const gets = verdict.culprits.map(at).filter(({ input, output }) => input.op === 'get' && output !== undefined);
  const found = gets.slice(-GETS_MAX).flatMap((get) => wrongRead(operations, get) ?? []);
  const wrong = found.findLast(({ kind }) => explanation === NO_ORDER || kind === 'twice');
  const words = wrong ? WORDS[wrong.kind] : explanation;
  const { message, expected } = words;
  const culprits = wrong && words !== explanation ? [wrong.write ?? [], wrong.read].flat() : verdict.culprits.map(at);
  const shown = shownOf(verdict).map((place) => `  ${describeKv(at(place))}`);
  throw new PropertyViolated(property, {
    message,
    expected,
    actual: verdict.reason,
    ...(words === MADE_UP && besideNearestPut(operations, gets.at(-1))),
    remarks: [
      { text: [`of ${operations.length} operations, these conflict:`, ...shown].join('\n'), isInExplanation: true },
    ],
    evidence: kvEvidence(culprits, { logs, isTwice: words === TWICE || words === TWICE_OR_LATE }),
  });
}

function besideNearestPut(operations: readonly KvOperation[], get: KvOperation | undefined): Comparison | undefined {
  const puts = operations.flatMap(({ input }) =>
    input.op === 'put' && input.key === get?.input.key ? input.value : [],
  );
  // Appends may follow the whole text of a put.
  const value = get?.output ?? '';
  return puts.some((text) => text !== '' && value.startsWith(text)) ? undefined : besideNearestWrite(value, puts);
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
