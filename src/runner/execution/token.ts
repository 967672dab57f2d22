import { EDITION } from '../../base/edition.ts';
import { LabsError } from '../../base/errors.ts';
import { STRATEGIES, type StrategyName } from '../../harness/network/strategies.ts';
import type { Variation } from '../../harness/variation.ts';
import { type Course, onMachine } from '../../labs/courses/course.ts';
import type { LabTest } from '../../testkit/lab-test/lab-test.ts';
import type { MachineName } from '../../testkit/lab-test/original.ts';
import { findTest } from '../config/names.ts';
import type { PlannedRun } from '../verdict/run-result.ts';
import { migratedTestId } from './migration.ts';

/** Held-out seeds have 48 bits (`harness/simulation/hidden-seed.ts`). */
export const MAX_SEED = 2 ** 48 - 1;

const TOKEN =
  /^([^@\s]+)@(\d+)(?:v([1-9]\d*)(-wasm)?)?(?:~(?!without)(\w+)\.(\d+))?(?:~without\.(\d{1,4}(?:[.-]\d{1,4}){0,500}))?$/;

/** The parts of a token, under their names in a report. */
interface TokenParts {
  id: string;
  seed: number;
  edition?: number | undefined;
  machine?: MachineName | undefined;
  /** See {@link tokenEnd}. */
  strategy?: string | undefined;
}

/**
 * The name of a run: `2B/backup@17v12`. The seed and the edition of the tests may be followed by a
 * strategy that disturbs the messages (`~delays.3`), and by the faults that a shrunk run omits (`~without.2.9-31`).
 * A course's own test is native, unless its token says otherwise (`@17v12-wasm`).
 */
export function tokenOf({ test, seed, variation }: PlannedRun): string {
  return joinToken({ id: test.id, seed, edition: EDITION, machine: test.entry.machine, strategy: tokenEnd(variation) });
}

export function joinToken({ id, seed, edition, machine, strategy }: TokenParts): string {
  const ofMachine = machine === 'wasm' ? '-wasm' : '';
  return `${id}@${seed}${edition === undefined ? '' : `v${edition}${ofMachine}`}${strategy === undefined ? '' : `~${strategy}`}`;
}

/** The text after a token's first `~`; undefined if it has none. */
export function tokenEnd({ strategy, omittedFaults = [] }: Variation = {}): string | undefined {
  const ends = [
    strategy && `${strategy.name}.${strategy.salt}`,
    omittedFaults.length > 0 && `without.${rangesOf(omittedFaults)}`,
  ];
  return ends.filter(Boolean).join('~') || undefined;
}

/**
 * The run of today's test with the token's seed, whichever edition the token names.
 *
 * @throws LabsError when the text is not a token, names no test, or has a seed out of range.
 */
export function parseToken(course: Course, token: string): PlannedRun {
  const [, test = '', seed = '', edition, wasm, strategy, salt = '', without] = TOKEN.exec(token) ?? [];
  if (test === '' || (strategy !== undefined && !isStrategy(strategy))) {
    throw new LabsError('bad-token', `'${token}' is not a replay token`, {
      hint: 'expected a test and a seed, such as raft/log/backup@17; the replay line of a failure has one',
    });
  }
  const plannedRun = {
    test: storedTest(course, test),
    seed: parseSeed(seed),
    ...(edition !== undefined && Number(edition) !== EDITION && { otherEdition: Number(edition) }),
  };
  if (plannedRun.test.original !== undefined) {
    const machine = edition === undefined ? plannedRun.test.entry.machine : wasm ? 'wasm' : 'native';
    const plain = { ...plannedRun, test: onMachine(plannedRun.test, machine ?? 'wasm') };
    if ((strategy ?? without) === undefined) return plain;
    if (strategy === 'holds' && without === undefined && machine === 'native')
      return { ...plain, variation: { strategy: { name: strategy, salt: parseSeed(salt) } } };
    throw new LabsError('bad-token', `'${token}' varies a run of the course’s test in a way that its machine cannot`, {
      hint: 'leave out the part from ~ on; only the native machine pauses goroutines, as in @17~holds.1',
    });
  }
  const order: Variation = strategy === undefined ? {} : { strategy: { name: strategy, salt: parseSeed(salt) } };
  const variation = {
    ...order,
    ...(without !== undefined && { omittedFaults: positionsIn(without) }),
  };
  return Object.keys(variation).length === 0 ? plannedRun : { ...plannedRun, variation };
}

/** The test that a corpus, a run file or a token names. */
export function storedTest(course: Course, id: string): LabTest {
  return findTest(course, migratedTestId(id));
}

/** Ascending numbers as ranges: `2.9-31`. */
function rangesOf(positions: readonly number[]): string {
  const all = new Set(positions);
  const ends = [...all].filter((each) => !all.has(each - 1) || !all.has(each + 1));
  return ends.map((end, place) => `${place === 0 ? '' : all.has(end - 1) ? '-' : '.'}${end}`).join('');
}

function positionsIn(ranges: string): number[] {
  const positions = ranges.split('.').flatMap((range) => {
    const [first = 0, last = first, ...more] = range.split('-').map(Number);
    if (last < first || more.length > 0) {
      throw new LabsError('bad-token', `'${range}' is not a range of faults`, {
        hint: 'expected ascending positions after ~without, such as ~without.2.9-31',
      });
    }
    return Array.from({ length: last - first + 1 }, (_, i) => first + i);
  });
  return [...new Set(positions)].sort((a, b) => a - b);
}

function isStrategy(name: string): name is StrategyName {
  return Object.hasOwn(STRATEGIES, name);
}

/** @throws LabsError for anything but a whole number from 0 to 2^48 - 1. */
export function parseSeed(text: string): number {
  const seed = Number(text);
  if (!/^\d+$/.test(text) || seed > MAX_SEED) {
    throw new LabsError('bad-seed', `'${text}' is not a seed`, {
      hint: `expected a whole number from 0 to ${MAX_SEED}`,
    });
  }
  return seed;
}
