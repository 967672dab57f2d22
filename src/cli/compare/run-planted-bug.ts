import { LabsError } from '../../base/errors.ts';
import { findReference } from '../../base/reference-path.ts';
import type { ComparedSystem } from '../../compare/comparison.ts';
import { planOf, type RunPlan } from '../../compare/run-plan.ts';
import { loadSystemBugs, type SystemBug } from '../../compare/system-bug.ts';
import { SYSTEMS } from '../../compare/systems/registry.ts';
import { loadLabBugs } from '../../selfcheck/planted-bug.ts';
import { find, findConditions } from './compare-choice.ts';
import { type ComparisonOptions, runOnSeeds } from './compare-systems.ts';

/**
 * Finds the planted bug of a system by its id.
 *
 * @throws LabsError for an unknown id, or when systems are named as well.
 */
export async function findSystemBug(id: string, systems: readonly string[]): Promise<SystemBug> {
  const labBugs = findReference('planted-bugs', 'labs', 'index.ts') === undefined ? [] : await loadLabBugs();
  const ofLab = labBugs.find((bug) => bug.id.toLowerCase() === id.toLowerCase());
  if (ofLab !== undefined) {
    throw new LabsError(
      'unknown-name',
      `${ofLab.id} is a bug planted in a lab solution, but labs compare runs only the systems of the lectures`,
      {
        hint: `labs selfcheck ${ofLab.id} shows which tests of part ${ofLab.part} catch that bug`,
      },
    );
  }
  const bug = find('planted bug', id, await loadSystemBugs());
  if (systems.length === 0) return bug;
  throw new LabsError('bad-option', `--plant ${bug.id} runs ${bug.system} alone, not ${systems.join(', ')}`, {
    hint: `leave out the systems: labs compare --plant ${bug.id}`,
  });
}

export function planOfBug({ shownBy }: SystemBug): RunPlan {
  const { firstSeed: seed = 1, clients = 9, requests = 1_000, ratePerS, role, ...names } = shownBy;
  const conditions = findConditions(names);
  const loop = conditions.faults.inject === undefined ? 'max' : undefined;
  return planOf({
    ...conditions,
    ...{ seed, clients, requests, ratePerS: ratePerS ?? loop },
    ...(role !== undefined && { role }),
  });
}

/** Runs the system with the bug on one seed after the other, until its promise is broken or no seed is left. */
export async function runPlantedBug(
  bug: SystemBug,
  submission: ComparisonOptions['submission'],
): Promise<{ seed: number; result: ComparedSystem }> {
  const plan = planOfBug(bug);
  const system = find('system', bug.system, SYSTEMS);
  for (let seed = plan.seed; ; seed++) {
    const result = await runOnSeeds(system, { ...plan, seed }, { submission, patches: bug.patches });
    if (result.verdict === 'illegal' || seed === plan.seed + bug.shownBy.seeds - 1) return { seed, result };
  }
}
