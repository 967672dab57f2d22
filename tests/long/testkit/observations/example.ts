import { LAB_BUGS } from '../../../../reference/planted-bugs/labs/index.ts';
import { known } from '../../../../src/base/assert.ts';
import type { Variation } from '../../../../src/harness/variation.ts';
import { definedTest, TESTS } from '../../../../src/labs/registry.ts';
import type { LabBug } from '../../../../src/round/selfcheck/planted-bug.ts';
import { playableTest } from '../../../../src/scenarios/play/playable-test.ts';
import type { LabTest } from '../../../../src/testkit/lab-test/lab-test.ts';
import { observeReference } from '../../../scenario/services/run-scenario.ts';
import { FOLDER, type Play, prepare } from '../../../specified-labs.ts';

/** A change of the reference with which a check makes some observation: a planted bug in its own test, or any other. With `lab`, it is one of the specified labs. */
export type Example =
  | string
  | { bug?: string; patches?: LabBug['patches']; test?: string; seed?: number; variation?: Variation }
  | (Play & { lab: string });

/** By the kind of observation. */
export type Examples = Record<string, Example>;

export function testOfBug({ scenario }: LabBug): LabTest {
  return known(
    TESTS.find(({ id }) => id === scenario),
    `test ${scenario}`,
  );
}

async function setupOf(example: Example) {
  if (typeof example === 'object' && 'lab' in example)
    return { ...(await prepare(example.lab, example)), root: `${FOLDER}/solution` };
  const { bug: id, patches = [], test, seed, variation } = typeof example === 'string' ? { bug: example } : example;
  const bug = LAB_BUGS.find((each) => each.id === id);
  const labTest = test === undefined ? testOfBug(known(bug, `planted bug ${id}`)) : definedTest(test);
  return { test: labTest, patches: [...(bug?.patches ?? []), ...patches], seed, variation };
}

/** Records an example's run, or the run of the correct reference in its place. */
export async function playExample(example: Example, { isCorrect = false } = {}) {
  const { test, patches, ...options } = await setupOf(example);
  const { run, observations } = await observeReference(
    playableTest(test),
    { ...options, patches: isCorrect ? [] : patches },
    'events',
  );
  const noticed = [run.failure ?? [], run.findings ?? []].flat();
  return { noticed, record: known(observations.record, 'record of the run') };
}
