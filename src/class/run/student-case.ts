import { join } from 'node:path';
import { known } from '../../base/assert.ts';
import { shownPath } from '../../base/paths.ts';
import { shownLine, shownText } from '../../base/shown-text.ts';
import { asidesOf } from '../../report/asides.ts';
import { HIDDEN } from '../../report/hide-tests.ts';
import { accountText, ruleText } from '../../report/losses.ts';
import { shortMark } from '../../report/mark.ts';
import { overridesForAnyConfig, replayLine } from '../../runner/execution/replay-line.ts';
import { describeRuling } from '../../runner/verdict/registry.ts';
import { isHidden, isScenario } from '../../testkit/lab-test/lab-test.ts';
import { showScenarioLine } from '../../testkit/lab-test/user-scenario.ts';
import { lacksVerdict, lossesOf } from '../grades/adjusted-points.ts';
import { markOfGrade } from '../grades/bonus.ts';
import type { SubmissionGrade, TestGrade } from '../grades/class-document.ts';
import { scoreNotes } from '../grades/shown-student.ts';
import { gradeSubmission } from '../grades/submission-grade.ts';
import { markTests } from '../grades/test-marks.ts';
import { findStudent } from '../people/find-student.ts';
import { shownPerson } from '../people/keys.ts';
import type { ClassResults } from '../record/class-results.ts';
import { courseOfSpec, plannedRunOfSpec } from '../record/grade-spec.ts';
import type { ClassEntry } from '../record/journal-record.ts';
import { judgedSeeds } from '../record/needed-units.ts';
import { type Unit, unitsOf } from '../record/units.ts';
import { shownTime, timeOfEntry } from '../tables/read-time.ts';
import { gradesOf } from './graded-class.ts';
import { withNames } from './private-names.ts';
import type { RunFolder } from './run-folder.ts';

const DO_NOT_PASS_ON = 'this is hidden from the student: do not pass the next lines on';

/**
 * The reasons for one student's score, and for each test that cost points the first run that did not pass.
 *
 * @param who an id, another key or a name.
 */
export function studentCase(folder: RunFolder, results: ClassResults, who: string): { lines: string[]; units: Unit[] } {
  const { spec } = folder;
  const named = withNames(results.entries, folder.path) ?? results.entries;
  const entry = results.entries.find(({ id }) => id === who) ?? findStudent(named, who);
  const code = shownPath(join(folder.codeFolder, entry.digest));
  if (folder.isSealed) {
    const place = (results.entries.includes(entry) ? results.entries : named).indexOf(entry);
    const stored = known(gradesOf(folder, results).submissions[place], `grade of ${entry.id}`);
    return { lines: [...factLines(entry, stored, { code, rulings: [] }), ...storedReasons(stored, folder)], units: [] };
  }
  const { grade, rulings } = gradeSubmission(entry, markTests(entry, { spec, results }), spec);
  const { handout } = folder;
  const source = handout
    ? { handout: shownPath(handout.folder), studentFiles: handout.studentFiles }
    : { course: courseOfSpec(spec).id };
  const overrides = overridesForAnyConfig(grade.goVersions !== undefined);
  const replay = { submission: code, ...source, host: 'process', overrides } as const;
  const failed = unitsOf(spec, [entry]).filter(({ key }) => results.verdictOf(key)?.failure);
  const lost = grade.tests.filter((test) => test.earned < test.points);
  const units = lost.flatMap(({ id }) => failed.find(({ testId }) => testId === id) ?? []);
  const buildErrors = new Set<string>();
  const runs = units.flatMap(({ key, testId, seed, isHeldOut }) => {
    const test = known(
      lost.find(({ id }) => id === testId),
      `grade of ${testId}`,
    );
    const plannedRun = plannedRunOfSpec(spec, { testId, seed });
    const run = known(results.verdictOf(key), `verdict of ${testId}`);
    const seeds = judgedSeeds(entry, testId, { spec, results });
    const { failure } = seeds.find((each) => each.key === key)?.verdict ?? run;
    const rule = failure && ruleText(failure);
    const applied = new Set(seeds.flatMap(({ verdict }) => verdict?.rulings ?? []));
    if (failure?.kind === 'build') {
      if (buildErrors.has(failure.actual))
        return [`${testId}: ${test.earned} of ${test.points}, with the same build error`];
      buildErrors.add(failure.actual);
    }
    const replayLines = [
      ...(isHeldOut ? ['  this seed is held out: do not pass the next line on'] : []),
      `  ${replayLine(plannedRun, replay)}`,
      ...(isScenario(plannedRun.test) ? ['  add --config with the config that names this scenario'] : []),
    ];
    // The student's page lacks the errors in the staff's files.
    const errors = failure?.kind === 'build' && spec.handout?.hasHidden ? failure.actual.split('\n') : [];
    return [
      '',
      testHeading(test),
      ...(isHidden(plannedRun.test) || errors.length > 0 ? [`  ${DO_NOT_PASS_ON}`] : []),
      ...[failure?.message ?? '', ...(failure?.scenario ? [showScenarioLine(failure.scenario)] : []), ...errors].map(
        (line) => `  ${shownLine(line)}`,
      ),
      ...(rule ? [`  rule ${rule}`] : []),
      ...[...applied].map((name) => `  ruling ${shownLine(describeRuling(name))}`),
      ...[...asidesOf(run), ...(test.evidence ?? [])].map((aside) => `  ${aside}`),
      ...(run.realClock === undefined ? replayLines : []),
    ];
  });
  return { lines: [...factLines(entry, grade, { code, rulings }), ...runs], units };
}

/** The heading of a test that has lost points. */
export function testHeading({ id, earned, points, passed, runs, status }: TestGrade): string {
  const outcome =
    passed > 0 ? `passed with ${passed} of ${runs} seeds` : status === 'incomplete' ? 'no verdict' : 'failed';
  return shownLine(`${id}: ${earned} of ${points}, ${outcome}`);
}

function factLines(
  entry: ClassEntry,
  grade: SubmissionGrade,
  { code, rulings }: { code: string; rulings: readonly string[] },
): string[] {
  const { status, problem, late, leftOut } = grade;
  const mark = markOfGrade(grade);
  const time = timeOfEntry(entry);
  const facts = [
    `${shownPerson(entry)}: ${mark === undefined ? status : shortMark(mark)}`,
    entry.digest && `  code       ${code}`,
    time && `  submitted  ${shownTime(time)}`,
    late && `  lateness   ${late.explanation}`,
    leftOut.length > 0 && `  left out   ${leftOut.join(', ')}`,
    problem && `  problem    ${problem}`,
    ...scoreNotes(grade).flatMap(({ kind, lines }) =>
      kind === 'late' && late ? [] : lines.map((line) => `  ${kind.padEnd(11)}${line}`),
    ),
    ...rulings.map((name) => `  ruling     ${describeRuling(name)}`),
  ];
  return facts.flatMap((line) => (line ? shownText(line) : []));
}

/** The reasons that a sealed run has stored for each lost point. */
function storedReasons(grade: SubmissionGrade, folder: RunFolder): string[] {
  const failures = folder.readJournal().sealedFailures.filter((each) => each.submissionDigest === grade.digest);
  const lost = lossesOf(grade).flatMap((loss) => (lacksVerdict(loss) ? [] : loss.tests));
  return lost.flatMap(({ test, run, headline, facts }) => {
    const hidden = run?.failure?.kind === HIDDEN ? failures.find(({ testId }) => testId === test.id) : undefined;
    const told = hidden ? [DO_NOT_PASS_ON, hidden.message] : accountText({ headline, facts }).split('\n');
    return ['', testHeading(test), ...[...told, ...(test.evidence ?? [])].map((line) => `  ${shownLine(line)}`)];
  });
}
