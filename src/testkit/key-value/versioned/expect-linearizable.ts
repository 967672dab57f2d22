import { versionedKvModel } from 'porcupine-ts';
import { known } from '../../../base/assert.ts';
import { checkLinearizable, type NotLinearizable } from '../../../checker/check-linearizable.ts';
import { describeVersioned, type VersionedOperation } from '../../../checker/kv-history.ts';
import type { Rule } from '../../../contract/contract.ts';
import { knownOutcome, maybeAfterRetry, oneWriterPerVersion, rightErrors } from '../../../contract/kvsrv.ts';
import { durableWrites, freshReads, linearizability, wholeValues } from '../../../contract/services.ts';
import { DURING_RUN } from '../../lab-test/during-run.ts';
import { Inconclusive, PropertyViolated, usualCauses } from '../../lab-test/failure.ts';
import { besideNearestWrite, type Comparison } from '../nearest-write.ts';
import { versionedEvidence } from './versioned-evidence.ts';

interface Explanation {
  property: Rule;
  message: string;
  expected: string;
}

const LOST: Explanation = {
  property: durableWrites,
  message: 'an acknowledged put is missing',
  expected: 'a key that has been written stays, and its version never decreases',
};

const WRONG_VERSION: Explanation = {
  property: wholeValues,
  message: 'a get returned a value with the wrong version',
  expected: 'the version created by the put of this value',
};

const NEVER_WRITTEN: Explanation = {
  property: wholeValues,
  message: 'a get returned a value that no put has written',
  expected: 'the value of some put, exactly as it was written',
};

const TWO_VALUES: Explanation = {
  property: wholeValues,
  message: 'one version of a key has two different values',
  expected: 'the value of the one put that has created this version',
};

const PHANTOM_PUT: Explanation = {
  property: wholeValues,
  message: 'a put was answered as if the key had a version that no put has created',
  expected: 'OK only if the version matches, and ErrNoKey for a version above 0 if the key does not exist',
};

const EXPLANATIONS: Partial<Record<NotLinearizable['anomaly'], Explanation>> = {
  'stale-read': {
    property: freshReads,
    message: 'a get returned a stale value',
    expected: 'every get reflects the puts that completed before it was called',
  },
  'order-append': LOST,
  'same-version': {
    property: oneWriterPerVersion,
    message: 'two puts succeeded with the same version',
    expected: 'at most one put succeeds for each version',
  },
  'hidden-write': {
    property: maybeAfterRetry,
    message: 'a put took effect, but its client was told that it was rejected',
    expected: 'ErrMaybe, since an earlier attempt of the same put may have been executed',
  },
  'wrong-refusal': {
    property: rightErrors,
    message: 'a put was rejected with an error that does not fit the key’s state',
    expected: 'OK if the version matches, ErrNoKey if the key does not exist, and otherwise ErrVersion',
  },
  enclosed: {
    property: knownOutcome,
    message: 'a put returned ErrMaybe, but another operation shows the key still at the put’s version',
    expected: 'the clerk retries until the put is executed or rejected, and later operations see a newer version',
  },
  phantom: {
    property: wholeValues,
    message: 'a get returned a value with a version that no put has created',
    expected: 'the value of some put, with the version that it created',
  },
};

const REFUSED_OR_STALE: Explanation = {
  property: rightErrors,
  message: 'a put was rejected, but a get shows the key still at the put’s version',
  expected: 'a put is rejected only if the key has another version, and later gets see that version',
};

const STALE_GET = 'a server answers from outdated state, such as a former leader that does not put gets into the log';

const NO_ORDER: Explanation = {
  property: linearizability,
  message: 'the history of the clients’ operations is not linearizable',
  expected: 'a single order of all operations, in which each takes effect between its call and its return',
};

/** @throws PropertyViolated when the history is not linearizable, and Inconclusive when the checker cannot tell. */
export function expectVersionsLinearizable(operations: readonly VersionedOperation[]): void {
  const verdict = checkLinearizable(versionedKvModel, operations);
  if (verdict.outcome === 'ok') return;
  if (verdict.outcome === 'unknown') throw new Inconclusive(DURING_RUN.hardHistory, linearizability, verdict.reason);
  const explanation = explain(operations, verdict);
  const { property, message, expected } = explanation;
  const shown = verdict.witness.map(
    (place) => `  ${describeVersioned(known(operations[place], `operation ${place}`))}`,
  );
  // The history cannot tell whether a put without an effect or the get that contradicts it is wrong.
  const isEither = isContradictedByGet(operations, verdict);
  throw new PropertyViolated(property, {
    message,
    expected,
    ...(isEither && { hint: usualCauses(`${STALE_GET}; ${property.hint}`) }),
    actual: verdict.reason,
    ...(explanation === NEVER_WRITTEN && besideNearestPut(operations, verdict)),
    remarks: [
      { text: [`of ${operations.length} operations, these conflict:`, ...shown].join('\n'), isInExplanation: true },
    ],
    evidence: versionedEvidence(operations, verdict.culprits, isEither),
  });
}

function explain(operations: readonly VersionedOperation[], { anomaly, culprits }: NotLinearizable): Explanation {
  const known = EXPLANATIONS[anomaly === 'order-read' ? 'stale-read' : anomaly] ?? NO_ORDER;
  const isAboutGet = culprits.some((place) => operations[place]?.input.op === 'get');
  if (isAboutGet && (anomaly === 'same-version' || anomaly === 'phantom')) {
    const origins = culprits.map((place) => originOfValue(operations, place));
    if (origins.includes('no put')) return NEVER_WRITTEN;
    if (anomaly === 'same-version') return origins.includes('another version') ? WRONG_VERSION : TWO_VALUES;
  }
  if (anomaly === 'wrong-refusal' && isContradictedByGet(operations, { anomaly, culprits })) return REFUSED_OR_STALE;
  if (anomaly === 'phantom' && !isAboutGet) return PHANTOM_PUT;
  if (known.property !== freshReads) return known;
  const last = culprits.at(-1) ?? -1;
  if (isLostForGood(operations, last)) return LOST;
  const { input, output } = operations[last] ?? {};
  const isMissing = output === 'ErrNoKey' || (typeof output === 'object' && output.version === 0);
  return isMissing ? { ...known, message: `a ${input?.op} did not find a key that an earlier put had created` } : known;
}

function besideNearestPut(
  operations: readonly VersionedOperation[],
  { culprits }: NotLinearizable,
): Comparison | undefined {
  const place = culprits.findLast((each) => originOfValue(operations, each) === 'no put');
  const { input: get, output } = known(operations[place ?? -1], 'get of a value that was never written');
  const puts = operations.flatMap(({ input }) => (input.op === 'put' && input.key === get.key ? input.value : []));
  return typeof output === 'object' ? besideNearestWrite(output.value, puts) : undefined;
}

/** Tells where the value of a get comes from, unless a put has tried to write it with the same version. */
function originOfValue(
  operations: readonly VersionedOperation[],
  place: number,
): 'no put' | 'another version' | undefined {
  const { input: get, output } = known(operations[place], `operation ${place}`);
  if (typeof output !== 'object' || output.version === 0) return undefined;
  const versions = operations.flatMap(({ input }) =>
    input.op === 'put' && input.key === get.key && input.value === output.value ? [input.version + 1] : [],
  );
  if (versions.length === 0) return 'no put';
  return versions.includes(output.version) ? undefined : 'another version';
}

/** A put has had no effect, and yet a get that was called afterwards has found the put's version. */
function isContradictedByGet(
  operations: readonly VersionedOperation[],
  { anomaly, culprits }: Pick<NotLinearizable, 'anomaly' | 'culprits'>,
): boolean {
  const [other, put] = culprits.map((place) => operations[place]);
  const isIdle = anomaly === 'enclosed' || anomaly === 'wrong-refusal';
  return isIdle && other?.input.op === 'get' && other.callAt >= (put?.returnAt ?? Number.POSITIVE_INFINITY);
}

/** A get found an older version than others before it. True if later gets have returned, and none with a newer one. */
function isLostForGood(operations: readonly VersionedOperation[], place: number): boolean {
  const stale = known(operations[place], `operation ${place}`);
  const later = operations.filter(
    ({ input, callAt, returnAt }) =>
      input.op === 'get' &&
      returnAt !== undefined &&
      input.key === stale.input.key &&
      callAt > (stale.returnAt ?? Number.POSITIVE_INFINITY),
  );
  return later.length > 0 && later.every(({ output }) => versionOf(output) <= versionOf(stale.output));
}

function versionOf(output: VersionedOperation['output']): number {
  return typeof output === 'object' ? output.version : 0;
}
