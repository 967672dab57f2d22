import { listNames } from '../../base/first-names.ts';
import { groupBy, groupsOf } from '../../base/group-by.ts';
import { showNumber } from '../../base/show-number.ts';
import { markText } from '../../report/mark.ts';
import { verdictOn } from '../../runner/verdict/points.ts';
import type { GradeSpec } from '../record/grade-spec.ts';
import type { ClassEntry } from '../record/journal-record.ts';
import { markOfPart } from './bonus.ts';
import type { SubmissionGrade } from './class-document.ts';

/** The reasons for which the staff may want to read a submission, although its score stands. */
export function secondLooks(grade: SubmissionGrade): string[] {
  const ofParts = grade.report.parts.flatMap(({ id, tests: runs }) => {
    const part = grade.parts.find((each) => each.id === id) ?? { id, points: 0, earned: 0 };
    const required = markOfPart(grade, part);
    const { points, earned } = required;
    if (earned < points && part.earned >= points)
      return `${id}: its bonus makes up for failed tests: ${markText(required)}`;
    const courseRuns = runs.filter(({ suite }) => suite === 'course');
    const ofCourse = groupsOf(courseRuns, (run) => run.id);
    const passed = ofCourse.filter((own) => verdictOn(own.map((run) => run.courseStatus ?? run.status)) === 'passed');
    if (2 * earned < points && 2 * passed.length > ofCourse.length) {
      const mark = `${showNumber(earned, 2)} of ${showNumber(points, 2)} points`;
      return `${id}: passes the course’s own checks in ${passed.length} of ${ofCourse.length} tests, but earns ${mark}`;
    }
    // Most Go code has a data race, and the course does not grade that.
    const warnings = runs.flatMap(({ findings = [] }) =>
      findings.filter(({ kind, reason }) => kind === 'safety' && reason !== 'data race'),
    );
    const rules = [...new Set(warnings.flatMap(({ rule }) => rule ?? []))];
    return earned >= points && rules.length > 0
      ? `${id}: has full marks, but a warning about safety: ${rules.join(', ')}`
      : [];
  });
  const edited = grade.editedTests
    ? `has edited the tests, which changes no mark: ${listNames(grade.editedTests)}`
    : [];
  return [grade.score === null ? [] : ofParts, edited].flat();
}

/** Tells which test files a student has edited. Without a handout, a file's original is the one that most of the class has. */
export function editedTestsIn(
  entries: readonly ClassEntry[],
  { handout }: Pick<GradeSpec, 'handout'>,
): (entry: ClassEntry) => string[] {
  const copies = groupBy(
    entries.flatMap(({ testFiles = [] }) => [...new Map(testFiles)]),
    ([name]) => name,
  );
  const originals = new Map(
    [...copies].map(([name, all]) => {
      const usual = [...groupBy(all, ([, digest]) => digest)].find(([, same]) => 2 * same.length > all.length);
      return [name, usual?.[0]];
    }),
  );
  // Students never had a hidden file, so one of that name is their own.
  const isHidden = (name: string) => handout?.hiddenFiles?.some((path) => `/${path}`.endsWith(`/${name}`));
  return ({ testFiles = [] }) =>
    testFiles.flatMap(([name, digest]) =>
      (handout ? !isHidden(name) : (originals.get(name) ?? digest) !== digest) ? name : [],
    );
}
