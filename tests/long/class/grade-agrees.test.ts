import { expect, test } from 'vitest';
import { GO_BUGS } from '../../../reference/planted-bugs/go/index.ts';
import { labBug } from '../../../reference/planted-bugs/labs/index.ts';
import { known } from '../../../src/base/assert.ts';
import { findCourse } from '../../../src/labs/courses/registry.ts';
import type { LabBug } from '../../../src/round/selfcheck/planted-bug.ts';
import { findTest } from '../../../src/runner/config/names.ts';
import { writePatched } from '../../../src/runner/submission/source-patch.ts';
import { partOf } from '../../../src/testkit/lab-test/lab-test.ts';
import { hasGo } from '../../go/has-go.ts';
import { testOnlyPorts } from '../../go/only-ports.ts';
import { copyOf, REFERENCES, type Write } from '../../references.ts';
import { expectFullMarks, expectSameRuns, gradeStudent } from './one-student.ts';

testOnlyPorts();

async function expectSameFailure({ scenario, patches }: LabBug, year: string, reference: string): Promise<void> {
  const { id } = findTest(findCourse(year), scenario);
  const write: Write = (folder) => {
    copyOf(reference)(folder);
    writePatched(folder, patches);
  };
  const config = {
    course: year,
    parts: { [partOf(id)]: { points: 1, tests: { [id]: 1 } } },
    grade: { parts: [partOf(id)] },
  };
  const { folder, report, earned } = await gradeStudent(write, config);
  await expectSameRuns(folder, [id], report);
  expect(earned).toBe(0);
}

// `tests/long/release/graded-references` grades all references.
for (const [name, year] of [
  ['labs', '2020'],
  ['go', '2024'],
]) {
  test.skipIf(name === 'go' && !hasGo())(`labs grade gives the reference ${name} full marks in ${year}`, () => {
    const reference = REFERENCES.find((each) => each.name === name && each.year === year);
    return expectFullMarks(known(reference, 'reference'));
  });
}

test.each([
  ['M02', '2020'],
  ['R21', '2022'],
  ['K01', '2022'],
  ['KA01', '2024'],
  ['P01', '2026'],
  ['L01', '2026'],
])('the bug %s fails in the same way in labs grade and labs test, in %s', (id, year) =>
  expectSameFailure(labBug(id), year, 'labs'),
);

test.skipIf(!hasGo()).each(GO_BUGS.slice(0, 4))('the bug $id in Go fails in the same way in both', (bug) =>
  expectSameFailure(bug, '2022', 'go'),
);
