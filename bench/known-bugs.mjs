// The known bugs of the labs in one list, split by lot into a half to work with and a half to measure with.

import { createHash } from 'node:crypto';
import { groupBy } from '../src/base/group-by.ts';
import { definedTests } from '../src/labs/registry.ts';
import { loadReference } from '../src/round/selfcheck/load-reference.ts';
import { partOf } from '../src/testkit/lab-test/lab-test.ts';

const load = (folder) => loadReference('planted-bugs', folder, 'index.ts');
const [{ LAB_BUGS }, { REPORTED_BUGS }, { GO_BUGS }, { UNTIL_2024, SINCE_2025 }] = await Promise.all(
  ['labs', 'reported', 'go', 'student'].map(load),
);

const of = (reference) => (bug) => ({ ...bug, part: bug.part ?? partOf(bug.test), reference });
const lot = ({ id }) => createHash('sha256').update(`halves ${id}`).digest('hex');

const bugs = [
  ...[...LAB_BUGS.filter(({ control }) => control === undefined), ...REPORTED_BUGS].map(of('labs')),
  ...[...GO_BUGS, ...UNTIL_2024].map(of('go')),
  ...SINCE_2025.map(of('go-since-2025')),
].flatMap((bug) => {
  const [{ entry }] = definedTests(bug.part);
  return entry.standalone ? [] : [{ ...bug, lab: bug.part.split('/')[0] }];
});

/** Each bug has its `part`, its `lab`, the `reference` that it patches, and its `half`: `working` or `held-out`. */
export const KNOWN_BUGS = [...groupBy(bugs, ({ lab }) => lab).values()].flatMap((ofLab) =>
  ofLab
    .sort((a, b) => (lot(a) < lot(b) ? -1 : 1))
    .map((bug, place) => ({ ...bug, half: place % 2 === 0 ? 'held-out' : 'working' })),
);
