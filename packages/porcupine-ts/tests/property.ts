import * as fc from 'fast-check';

const seed = Number(process.env.PORCUPINE_SEED ?? 20260824);
const scale = Number(process.env.PORCUPINE_RUNS_SCALE ?? 1);

/** Checks a property on many cases and prints the seed that repeats them. */
export async function holds<T>(
  name: string,
  arbitrary: fc.Arbitrary<T>,
  runs: number,
  predicate: (value: T) => void,
): Promise<void> {
  const numRuns = Math.round(runs * scale);
  console.info(`${name}: ${numRuns} cases, PORCUPINE_SEED=${seed}`);
  await fc.assert(fc.property(arbitrary, predicate), { seed, numRuns });
}

/** Seeds for a generator of its own, which is many times quicker than an arbitrary with as many choices. */
export const seeds = fc.noShrink(fc.noBias(fc.integer()));
