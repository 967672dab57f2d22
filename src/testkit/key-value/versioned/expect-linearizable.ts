import { versionedKvModel } from 'porcupine-ts';
import { known } from '../../../base/assert.ts';
import type { Rule } from '../../../base/contract.ts';
import { checkLinearizable, type NotLinearizable } from '../../../checker/check-linearizable.ts';
import type { VersionedOperation } from '../../../checker/kv-history.ts';
import { knownOutcome, maybeAfterRetry, oneWriterPerVersion, rightErrors } from '../../contract/kvsrv.ts';
import { durableWrites, freshReads, linearizability, wholeValues } from '../../contract/services.ts';
import { PropertyViolated, withCauses } from '../../lab-test/failure.ts';
import { Inconclusive } from '../../lab-test/inconclusive.ts';
import { anomalyIn } from '../../lab-test/observations/anomalies.ts';
import type { AnomalyName } from '../../lab-test/observations/history-anomalies.ts';
import { type NearMiss, remark } from '../../lab-test/remarks.ts';
import { versionedEvidence } from '../kv-evidence.ts';
import { besideNearestWrite } from '../nearest-write.ts';

/** The rule that each anomaly breaks. */
const RULES = {
  stale: freshReads,
  'missing-key': freshReads,
  'lost-put': durableWrites,
  'value-of-no-put': wholeValues,
  'value-of-another-version': wholeValues,
  'two-values': wholeValues,
  'phantom-get': wholeValues,
  'phantom-put': wholeValues,
  'two-writers': oneWriterPerVersion,
  'hidden-write': maybeAfterRetry,
  'wrong-refusal': rightErrors,
  'refused-or-stale': rightErrors,
  'maybe-without-effect': knownOutcome,
  'no-order': linearizability,
} satisfies Partial<Record<AnomalyName, Rule>>;

type VersionedAnomaly = keyof typeof RULES;

const BY_CHECKER: Partial<Record<NotLinearizable['anomaly'], VersionedAnomaly>> = {
  'stale-read': 'stale',
  'order-read': 'stale',
  'order-append': 'lost-put',
  'same-version': 'two-writers',
  'hidden-write': 'hidden-write',
  'wrong-refusal': 'wrong-refusal',
  enclosed: 'maybe-without-effect',
  phantom: 'phantom-get',
};

const STALE_GET = 'a server answers from outdated state, such as a former leader that does not put gets into the log';

/**
 * @param asReturned the same operations with their true results, if the checker is to overlook a part of these.
 * @throws PropertyViolated when the history is not linearizable, and Inconclusive when the checker cannot tell.
 */
export function expectVersionsLinearizable(operations: readonly VersionedOperation[], asReturned = operations): void {
  const verdict = checkLinearizable(versionedKvModel, operations);
  if (verdict.outcome === 'ok') return;
  if (verdict.outcome === 'unknown')
    throw new Inconclusive(linearizability, { kind: 'undecided-history', reason: verdict.reason });
  const anomaly = explain(operations, verdict);
  const property = RULES[anomaly];
  const culprits = verdict.culprits.map((place) => known(operations[place], `operation ${place}`));
  const places = new Set([...verdict.witness, ...verdict.culprits]);
  const shown = asReturned.filter((_, place) => places.has(place));
  const nearest = anomaly === 'value-of-no-put' ? besideNearestPut(operations, verdict) : undefined;
  // The history cannot tell whether a put without an effect or the get that contradicts it is wrong.
  const isEither = isContradictedByGet(operations, verdict);
  withCauses(new Map(isEither ? [[property, `${STALE_GET}; ${property.hint}`]] : []), () => {
    throw new PropertyViolated(property, {
      ...anomalyIn(shown, anomaly, culprits.at(-1)?.input.op),
      remarks: [
        remark(nearest ? { kind: 'nearest-write', ...nearest } : { kind: 'contradiction', reason: verdict.reason }),
      ],
      evidence: versionedEvidence(culprits, isEither),
    });
  });
}

function explain(operations: readonly VersionedOperation[], { anomaly, culprits }: NotLinearizable): VersionedAnomaly {
  const isAboutGet = culprits.some((place) => operations[place]?.input.op === 'get');
  if (isAboutGet && (anomaly === 'same-version' || anomaly === 'phantom')) {
    const origins = culprits.map((place) => originOfValue(operations, place));
    if (origins.includes('no put')) return 'value-of-no-put';
    if (anomaly === 'same-version')
      return origins.includes('another version') ? 'value-of-another-version' : 'two-values';
  }
  if (anomaly === 'wrong-refusal' && isContradictedByGet(operations, { anomaly, culprits })) return 'refused-or-stale';
  if (anomaly === 'phantom' && !isAboutGet) return 'phantom-put';
  if (anomaly === 'order-append' && !undoesPut(operations, culprits.at(-1) ?? -1)) return 'no-order';
  const named = BY_CHECKER[anomaly] ?? 'no-order';
  if (named !== 'stale') return named;
  const last = culprits.at(-1) ?? -1;
  if (undoesPut(operations, last) && isLostForGood(operations, last)) return 'lost-put';
  const output = operations[last]?.output;
  return output === 'ErrNoKey' || (typeof output === 'object' && output.version === 0) ? 'missing-key' : 'stale';
}

/** Tells whether a get or a successful put has found a version that an acknowledged put had left behind. ErrMaybe shows neither. */
function undoesPut(operations: readonly VersionedOperation[], place: number): boolean {
  const { input: later, output, callAt } = known(operations[place], `operation ${place}`);
  if (later.op === 'put' && output !== 'OK') return false;
  const found = later.op === 'put' ? later.version : versionOf(output);
  return operations.some(
    ({ input, output, returnAt = Number.POSITIVE_INFINITY }) =>
      input.op === 'put' && input.key === later.key && output === 'OK' && returnAt < callAt && input.version >= found,
  );
}

function besideNearestPut(
  operations: readonly VersionedOperation[],
  { culprits }: NotLinearizable,
): NearMiss | undefined {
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
