import { LAB_BUGS } from '../../../../reference/planted-bugs/labs/index.ts';
import { known } from '../../../../src/base/assert.ts';
import type { Variation } from '../../../../src/harness/variation.ts';
import { definedTest, TESTS } from '../../../../src/labs/registry.ts';
import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';
import type { LabTest } from '../../../../src/testkit/lab-test/lab-test.ts';
import { observeReference } from '../../../scenario/services/run-scenario.ts';

/** A change of the reference with which a check makes some observation: a planted bug in its own test, or any other. */
export type Example =
  string | { bug?: string; patches?: LabBug['patches']; test?: string; seed?: number; variation?: Variation };

/** By the kind of observation. */
export type Examples = Record<string, Example>;

export function testOfBug({ scenario }: LabBug): LabTest {
  return known(
    TESTS.find(({ id }) => id === scenario),
    `test ${scenario}`,
  );
}

/** Records an example's run, or the run of the correct reference in its place. */
export async function playExample(example: Example, { isCorrect = false } = {}) {
  const { bug: id, patches = [], test, seed, variation } = typeof example === 'string' ? { bug: example } : example;
  const bug = LAB_BUGS.find((each) => each.id === id);
  const labTest = test === undefined ? testOfBug(known(bug, `planted bug ${id}`)) : definedTest(test);
  const changes = isCorrect ? [] : [...(bug?.patches ?? []), ...patches];
  const { run, observations } = await observeReference(labTest, { patches: changes, seed, variation }, 'events');
  const noticed = [run.failure ?? [], run.findings ?? []].flat();
  return { noticed, record: known(observations.record, 'record of the run') };
}
