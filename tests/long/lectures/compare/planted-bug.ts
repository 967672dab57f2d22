import { expect } from 'vitest';
import { SYSTEM_BUGS } from '../../../../reference/planted-bugs/systems/index.ts';
import { packagePath } from '../../../../src/base/package-path.ts';
import { planOfBug, runPlantedBug } from '../../../../src/cli/compare/run-compare.ts';
import { find } from '../../../../src/lectures/compare/compare-choice.ts';
import { runOnSeeds } from '../../../../src/lectures/compare/compare-systems.ts';
import type { SystemBug } from '../../../../src/lectures/compare/system-bug.ts';
import { SYSTEMS } from '../../../../src/lectures/compare/systems/registry.ts';
import { loadConfig } from '../../../../src/runner/config/load-config.ts';

const submission = { folder: packagePath('reference', 'labs'), config: loadConfig(packagePath()) };

/** The first planted bug of each system. */
export const FIRST_OF_SYSTEM: ReadonlySet<SystemBug> = new Set(
  new Map(SYSTEM_BUGS.toReversed().map((bug) => [bug.system, bug])).values(),
);

/** Expects the checker to find that the bug breaks the system's promise, and returns the seed that shows it. */
export async function expectFound(bug: SystemBug): Promise<number> {
  const { seed, result } = await runPlantedBug(bug, submission);
  expect({ verdict: result.verdict, broken: result.broken }).toEqual({ verdict: 'illegal', broken: bug.expected });
  expect(seed).toBeLessThan(planOfBug(bug).seed + bug.shownBy.seeds);
  return seed;
}

/** Expects the system to keep its promise with the seed with which the bug breaks it. */
export async function expectKeptWithout(bug: SystemBug, seed: number): Promise<void> {
  const plan = { ...planOfBug(bug), seed };
  const sound = await runOnSeeds(find('system', bug.system, SYSTEMS), plan, { submission });
  expect(sound.reason).toBeNull();
  expect(sound.claims).toContain(bug.expected);
}
