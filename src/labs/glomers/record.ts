import type { LabRecord } from '../lab-record.ts';
import { CHALLENGES } from './challenges.ts';
import { GLOMERS } from './contract.ts';
import { defineWorkloadTest, entryFor } from './define-test.ts';
import type { Flags } from './flags.ts';
import type { WorkloadName } from './workloads/registry.ts';

/** The workloads of Maelstrom's own tutorial, which fly.io does not use, with the titles of their tests. */
const TUTORIAL: readonly (readonly [WorkloadName, string])[] = [
  ['g-set', 'every element added to the set reaches all nodes'],
  ['pn-counter', 'all nodes read the sum of additions and subtractions'],
  ['txn-list-append', 'transactions on lists are strictly serializable'],
  ['lin-kv', 'reads, writes and compare-and-sets are linearizable'],
];
const TUTORIAL_PART = { name: 'maelstrom', title: 'Workloads of Maelstrom', seeds: 2 };
const TUTORIAL_FLAGS: Flags = { 'node-count': 3, concurrency: '2n', 'time-limit': 30, rate: 10, nemesis: 'partition' };

const ofChallenges = CHALLENGES.flatMap(({ id, name, workload, tests }) => {
  const entry = entryFor(workload, id);
  return Object.entries(tests).map(([word, test]) => defineWorkloadTest(entry, { name: `${name}/${word}`, ...test }));
});
const ofTutorial = TUTORIAL.map(([workload, title]) =>
  defineWorkloadTest(entryFor(workload), { name: `maelstrom/${workload}`, title, flags: TUTORIAL_FLAGS }),
);

/** Its solutions are whole programs, so it has no modules. */
export const glomers: LabRecord = {
  entries: [],
  contract: GLOMERS,
  parts: [...CHALLENGES, TUTORIAL_PART].map(({ name, title, seeds }) => ({ name, title, seeds })),
  tests: [{ all: ofChallenges }, { all: ofTutorial }],
  searches: [],
};
