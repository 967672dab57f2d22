import { firstNames } from '../../base/first-names.ts';
import { groupBy } from '../../base/group-by.ts';
import { lookAtCode } from '../../class/intake/class-code.ts';
import { courseOfSpec, testOfSpec } from '../../class/record/grade-spec.ts';
import type { ClassEntry } from '../../class/record/journal-record.ts';
import { testsOfSpec } from '../../class/record/units.ts';
import type { RunFolder } from '../../class/run/run-folder.ts';
import { listTests } from '../../config/handout/list-tests.ts';
import { findHandOut } from '../../submission/go/hand-out.ts';
import { unknownTests } from '../../submission/go/unknown-tests.ts';

const TOLD_MAX = 5;

/**
 * A warning if a class is graded with our ports, and most of those who have handed in tests have the same ones that we do
 * not know. A test that only a few students have is their own.
 */
export function unknownTestsWarning({ spec, codeFolder }: RunFolder, entries: readonly ClassEntry[]): string[] {
  if (spec.handout !== undefined) return [];
  const course = courseOfSpec(spec);
  const labs = new Set(testsOfSpec(spec).map(({ id }) => testOfSpec(spec, id).entry.name));
  const ofStudents = entries.flatMap(
    (entry) =>
      lookAtCode(entry, codeFolder, ({ folder, courseId }) => {
        const names = listTests(folder).flatMap(({ name, leftOut }) => (leftOut ? [] : name));
        if (names.length === 0) return [];
        const handOut = courseId === undefined ? undefined : findHandOut(folder);
        if (handOut === undefined) return [new Set(names)];
        return [new Set(unknownTests(handOut, course).flatMap((each) => (labs.has(each.lab) ? each.names : [])))];
      }) ?? [],
  );
  const byName = groupBy(
    ofStudents.flatMap((names) => [...names]),
    (name) => name,
  );
  const common = [...byName].flatMap(([name, { length }]) => (2 * length > ofStudents.length ? name : []));
  if (common.length === 0 || 2 * ofStudents.length <= entries.filter(({ digest }) => digest !== '').length) return [];
  return [
    `most submissions have tests that labs does not know, and that are not graded: ${firstNames(common, TOLD_MAX).join(', ')}; --handout DIR grades with your handout’s own tests`,
  ];
}
