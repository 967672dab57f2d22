import { join } from 'node:path';
import { known } from '../../base/assert.ts';
import { shownPath } from '../../base/shown-path.ts';
import { shownLine, shownText } from '../../base/shown-text.ts';
import { gradeSubmission } from '../../class/grades/submission-grade.ts';
import { findStudent } from '../../class/people/find-student.ts';
import { shownPerson } from '../../class/people/keys.ts';
import type { ClassResults } from '../../class/record/class-results.ts';
import { cellOfSpec, courseOfSpec } from '../../class/record/grade-spec.ts';
import { type Unit, UnitKeys, unitsOf } from '../../class/record/units.ts';
import { withNames } from '../../class/run/private-names.ts';
import type { RunFolder } from '../../class/run/run-folder.ts';
import { shownTime, timeOfEntry } from '../../class/tables/stated-time.ts';
import { ANY_CONFIG, replayLine } from '../../execution/replay-line.ts';

/**
 * The reasons for one student's score, and for each test that cost points the first run that did not pass.
 *
 * @param who an id, another key or a name.
 */
export function studentCase(folder: RunFolder, results: ClassResults, who: string): { lines: string[]; units: Unit[] } {
  const { spec } = folder;
  const named = withNames(results.entries, folder.path) ?? results.entries;
  const entry = results.entries.find(({ id }) => id === who) ?? findStudent(named, who);
  const { score, points, status, problem, late, leftOut, tests } = gradeSubmission(entry, results, {
    spec,
    keys: new UnitKeys(spec),
  });
  const code = shownPath(join(folder.codeFolder, entry.digest));
  const replay = { submission: code, course: courseOfSpec(spec).id, host: 'process', overrides: ANY_CONFIG } as const;
  const failed = unitsOf(spec, [entry]).filter(({ key }) => results.verdictOf(key)?.failure);
  const lost = tests.filter((test) => test.earned < test.points);
  const units = lost.flatMap(({ id }) => failed.find(({ testId }) => testId === id) ?? []);
  const time = timeOfEntry(entry);
  const facts = [
    `${shownPerson(entry)}: ${score === null ? status : `${score} of ${points}`}`,
    entry.digest && `  code       ${code}`,
    time && `  submitted  ${shownTime(time)}`,
    late && `  lateness   ${late.explanation}`,
    leftOut.length > 0 && `  left out   ${leftOut.join(', ')}`,
    problem && `  problem    ${problem}`,
  ];
  const runs = units.flatMap(({ key, testId, seed, isHeldOut }) => {
    const test = known(
      lost.find(({ id }) => id === testId),
      `grade of ${testId}`,
    );
    return [
      '',
      `${testId}: ${test.earned} of ${test.points}, passed with ${test.passed} of ${test.runs} seeds`,
      `  ${shownLine(results.verdictOf(key)?.failure?.message ?? '')}`,
      ...(isHeldOut ? ['  this seed is held out: do not pass the next line on'] : []),
      `  ${replayLine(cellOfSpec(spec, { testId, seed }), replay)}`,
    ];
  });
  return { lines: [...facts.flatMap((line) => (line ? [shownText(line)] : [])), ...runs], units };
}
