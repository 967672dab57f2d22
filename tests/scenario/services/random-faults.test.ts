import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Fault, FaultKind } from '../../../src/harness/faults/fault.ts';
import { FAULT_KINDS } from '../../../src/harness/faults/registry.ts';
import { FUZZ_TESTS, TESTS } from '../../../src/labs/registry.ts';
import { runReference } from './run-scenario.ts';

interface Hiccup extends Fault {
  kind: 'hiccup';
  node: number;
}

/** A fault that ends the run. It has so many variants that every run contains one. */
const hiccup: FaultKind<Hiccup> = {
  kind: 'hiccup',
  describe: ({ node }, name) => `let ${name(node)} hiccup`,
  groups: ({ node }) => [[node]],
  isRepair: () => false,
  inject: () => {
    throw new Error('a server hiccups');
  },
  randomFaults: Object.fromEntries(
    Array.from({ length: 1_000 }, (_, i) => [
      `hiccup ${i}`,
      ({ one }) => ({ begin: [{ kind: 'hiccup', node: one }], end: [] }),
    ]),
  ),
};

const kinds = FAULT_KINDS as unknown as FaultKind<Hiccup>[];
beforeAll(() => void kinds.push(hiccup));
afterAll(() => void kinds.pop());

const disturbed = [
  ...TESTS.filter(({ id }) => id.endsWith('/swarm')),
  ...FUZZ_TESTS.filter(({ id }) => id.endsWith('/any-faults')),
];

test.each(disturbed.map((labTest) => [labTest.id, labTest] as const))(
  '%s draws a fault as soon as it is in the list of faults',
  async (_, labTest) => {
    // Today's tests take their random faults from the search.
    const { failure } = await runReference(labTest, [], labTest.shortRuns ? { edition: 9 } : {});
    expect(failure?.message).toContain('a server hiccups');
  },
);
