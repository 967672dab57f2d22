import { createHash } from 'node:crypto';
import { assert } from '../base/assert.ts';
import type { ComparedSystem } from './comparison.ts';
import type { Latencies } from './measurements.ts';
import type { Staleness } from './staleness.ts';
import { weakestOf } from './strongest-level.ts';
import type { Traffic } from './traffic-meter.ts';

const VERDICTS = ['none', 'ok', 'unknown', 'illegal'] as const;

/**
 * Combines a system's runs on several seeds into one row. The verdict is the worst one, with the seed of the first run
 * that has it. Every figure is the median.
 */
export function overSeeds(runs: readonly { seed: number; result: ComparedSystem }[]): ComparedSystem {
  const [first] = runs;
  assert(first !== undefined, 'a comparison has at least one seed');
  if (runs.length === 1) return first.result;
  const rank = ({ verdict }: ComparedSystem) => VERDICTS.indexOf(verdict);
  const worst = runs.reduce((least, run) => (rank(run.result) > rank(least.result) ? run : least));
  const { claims, verdict, broken, lostUnpromised, reason } = worst.result;
  const results = runs.map(({ result }) => result);
  const of = (figure: (result: ComparedSystem) => number | null) => medianOf(results.map(figure));
  const latenciesOf = (times: (result: ComparedSystem) => Latencies | null): Latencies | null => {
    const [p50, p99] = [of((result) => times(result)?.p50 ?? null), of((result) => times(result)?.p99 ?? null)];
    return p50 === null || p99 === null ? null : { p50, p99 };
  };
  const trafficOf = (kind: 'read' | 'write' | 'idlePerS'): Traffic | null => {
    const part = (name: keyof Traffic) => of(({ costs }) => costs?.[kind]?.[name] ?? null);
    const messages = part('messages');
    return messages === null ? null : { messages, bytes: part('bytes') ?? 0, diskWrites: part('diskWrites') ?? 0 };
  };
  const idlePerS = trafficOf('idlePerS');
  const { setting } = first.result;
  const haveSameLeaders = results.every((each) => each.setting.leaderSites.join() === setting.leaderSites.join());
  const availabilityUnknown = results.find((each) => each.availabilityUnknown !== null)?.availabilityUnknown ?? null;
  return {
    ...first.result,
    claims,
    verdict,
    broken,
    lostUnpromised,
    reason: reason === null ? null : `seed ${worst.seed}: ${reason}`,
    seen: weakestOf(results.map(({ seen }) => seen)),
    abortedShare: of(({ abortedShare }) => abortedShare) as number,
    firstRefusal: results.find(({ firstRefusal }) => firstRefusal !== null)?.firstRefusal ?? null,
    repeatsPerOp: of(({ repeatsPerOp }) => repeatsPerOp) as number,
    staleReads: worstStaleness(results),
    operations: of(({ operations }) => operations) as number,
    throughputPerS: of(({ throughputPerS }) => throughputPerS) as number,
    readMs: latenciesOf(({ readMs }) => readMs),
    writeMs: latenciesOf(({ writeMs }) => writeMs),
    messagesPerOp: of(({ messagesPerOp }) => messagesPerOp) as number,
    bytesPerOp: of(({ bytesPerOp }) => bytesPerOp) as number,
    diskWritesPerOp: of(({ diskWritesPerOp }) => diskWritesPerOp) as number,
    busyShare: of(({ busyShare }) => busyShare) as number,
    availability: availabilityUnknown === null ? of(({ availability }) => availability) : null,
    availabilityUnknown,
    recoveryMs: of(({ recoveryMs }) => recoveryMs),
    costs: idlePerS && { read: trafficOf('read'), write: trafficOf('write'), idlePerS },
    recoveredAfterMs: of(({ recoveredAfterMs }) => recoveredAfterMs),
    steady: {
      offeredPerS: of(({ steady }) => steady.offeredPerS) as number,
      answeredPerS: of(({ steady }) => steady.answeredPerS) as number,
      serviceMs: of(({ steady }) => steady.serviceMs),
    },
    setting: { ...setting, leaderSites: haveSameLeaders ? setting.leaderSites : [] },
    chain: worst.result.chain,
    digest: createHash('sha256')
      .update(results.map((result) => result.digest).join())
      .digest('hex'),
  };
}

/** The greatest share and the greatest age of all runs. */
function worstStaleness(results: readonly ComparedSystem[]): Staleness | null {
  const known = results.flatMap(({ staleReads }) => staleReads ?? []);
  if (known.length === 0) return null;
  return {
    share: Math.max(...known.map(({ share }) => share)),
    longestMs: Math.max(...known.map(({ longestMs }) => longestMs)),
  };
}

/** The median, the lower of two middle values; null when there are no values. */
function medianOf(values: readonly (number | null)[]): number | null {
  const sorted = values.filter((value) => value !== null).sort((a, b) => a - b);
  return sorted[Math.ceil(sorted.length / 2) - 1] ?? null;
}
