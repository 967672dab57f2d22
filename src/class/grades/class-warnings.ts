import { listIds, listNames } from '../../base/first-names.ts';
import { groupBy } from '../../base/group-by.ts';
import { shownLine } from '../../base/shown-text.ts';
import { asideLines } from '../../report/asides.ts';
import type { TestReport } from '../../report/document.ts';
import { sumPoints, VERDICTS } from '../../runner/verdict/points.ts';
import { realClockLine } from '../../runner/verdict/referee.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import { WHOLE } from '../record/adjustment-targets.ts';
import type { GradeSpec } from '../record/grade-spec.ts';
import { openTests } from './adjusted-points.ts';
import { type ClassDocument, runsIn, type SubmissionGrade } from './class-document.ts';

const TOLD_MAX = 5;
const ASIDES_MAX = 10;
/** If this many different submissions are all that there are, and none builds, the settings are the likely cause. */
const UNBUILT_MIN = 3;

/**
 * Doubts about a class's grades as a whole. Every command that shows or exports the grades repeats them.
 *
 * @param spec that of the run, if it is at hand. The grades alone do not say which tests are optional.
 */
export function classWarnings(
  { run, submissions }: Pick<ClassDocument, 'run' | 'submissions'>,
  spec?: GradeSpec,
): string[] {
  const withCode = submissions.filter(({ digest }) => digest !== '');
  const labs = mixture('labs', withCode, ({ gradedBy = [run.labsVersion] }) => gradedBy);
  const go = mixture('Go', withCode, ({ goVersions = [] }) => goVersions);
  const isUnbuilt = withCode.every(({ problem, earned }) => problem !== null && earned === 0);
  const blocked = setUpWarnings(submissions);
  const hasWrongSettings =
    isUnbuilt && blocked.length === 0 && new Set(withCode.map(({ digest }) => digest)).size >= UNBUILT_MIN;
  const { parts = [], tests = [] } = submissions[0] ?? {};
  const graded = parts.map((part) => ({ ...part, tests: tests.filter(({ id }) => partOf(id) === part.id) }));
  return [
    labs && `these grades come from ${labs}, whose tests differ; \`labs regrade\` regrades everybody with one version`,
    go &&
      `these grades come from ${go}, which may judge the same code differently; \`labs regrade\` regrades everybody with one release`,
    hasWrongSettings &&
      `no submission could be run for ${run.parts.join(', ')} of ${run.course}: check --course and --parts`,
    ...recountWarnings(spec ?? { ...run, parts: graded }),
    ...blocked,
    ...(spec?.handout === undefined || run.passesSolution ? [] : unpassedWarnings(submissions)),
    ...asideWarnings(submissions),
    ...refereeWarnings({ run, submissions }, spec),
    ...submissions
      .filter(({ status, adjustments }) => status === 'missing' && adjustments)
      .map(({ id }) => `${id} has submitted nothing, so only an adjustment for the test “${WHOLE}” gives a score`),
  ].filter((warning) => typeof warning === 'string');
}

/** A test of the handout may be wrong, or lack a file. */
function unpassedWarnings(submissions: ClassDocument['submissions']): string[] {
  const runs = submissions.flatMap(runsIn);
  const ids = [...groupBy(runs, ({ id }) => id)].flatMap(([id, own]) => {
    const verdicts = own.map(({ status }) => VERDICTS[status]);
    return verdicts.includes('failed') && !verdicts.includes('passed') ? id : [];
  });
  if (ids.length === 0) return [];
  const them = ids.length === 1 ? 'this test' : 'these tests';
  return [`nobody in the class passes ${listNames(ids)}; try ${them} with your own solution`];
}

/** The failures that plain Go does not confirm, with one example for each test, and the way to settle them. */
function refereeWarnings(
  { run, submissions }: Pick<ClassDocument, 'run' | 'submissions'>,
  spec: GradeSpec | undefined,
): string[] {
  const all = submissions.flatMap((grade) =>
    openRuns(grade).flatMap(({ id, failure }) =>
      failure?.cause === 'unconfirmed' ? { id, student: grade.id, message: failure.message } : [],
    ),
  );
  const byTest = groupBy(all, ({ id }) => id);
  const examples = [...byTest].slice(0, TOLD_MAX).map(([id, own]) => {
    const students = listNames([...new Set(own.map(({ student }) => student))]);
    return `no verdict on ${id} for ${students}: ${shownLine(own[0].message)}`;
  });
  if (examples.length === 0 || spec?.handout === undefined) return examples;
  if (run.passesSolution)
    return [
      ...examples,
      'your solution passes in the simulation, so read these students’ code, and settle each test with an adjustment',
    ];
  const { originals } = spec.handout;
  const packages = originals.filter(({ id }) => byTest.has(id)).map((test) => test.package);
  const already = originals.filter((test) => test.hasRealClock && !packages.includes(test.package));
  const line = realClockLine([...packages, ...already.map((test) => `${test.package}/${test.name}`)]);
  const tests = `${byTest.size} ${byTest.size === 1 ? 'test' : 'tests'}`;
  return [
    ...examples,
    `plain Go does not confirm the failures of ${tests}. If your own solution fails in the same way (--solution DIR tries it), let plain Go decide for the whole class: put this line into the config, and run \`labs regrade RUN\`:\n${line}`,
  ];
}

/** The runs of the tests that keep a submission from its score. */
function openRuns(grade: SubmissionGrade): TestReport[] {
  const open = new Set(grade.status === 'incomplete' ? openTests(grade).map(({ id }) => id) : []);
  return runsIn(grade).filter(({ id }) => open.has(id));
}

/** The skips, the runs on the real clock and their like, each with its students. */
function asideWarnings(submissions: ClassDocument['submissions']): string[] {
  const all = submissions.flatMap((grade) => asideLines(runsIn(grade)).map((line) => ({ id: grade.id, line })));
  const lines = [...groupBy(all, ({ line }) => line)].map(([line, own]) => `${line} (${listIds(own)})`);
  return lines.length <= ASIDES_MAX ? lines : [...lines.slice(0, ASIDES_MAX), 'grades.csv has more such notes'];
}

/** The versions of a program that graded the class, each with its students; undefined unless there are several. */
function mixture(
  program: string,
  grades: readonly SubmissionGrade[],
  versionsOf: (grade: SubmissionGrade) => string[],
): string | undefined {
  const versions = [...new Set(grades.flatMap(versionsOf))].sort();
  const gradedWith = (version: string) => grades.filter((grade) => versionsOf(grade).includes(version));
  const who = versions.map((version) => `${program} ${version} (${listIds(gradedWith(version))})`);
  return versions.length > 1 ? who.join(' and ') : undefined;
}

/** A warning for each part with points that no test gives. */
export function recountWarnings({
  parts,
  assignment,
}: {
  parts: readonly { id: string; points: number; tests: readonly { points: number; isOptional?: boolean }[] }[];
  assignment?: string;
}): string[] {
  return parts.flatMap(({ id, points, tests }) => {
    const reachable = sumPoints(tests.map((test) => (test.isOptional ? 0 : test.points)));
    // Each of the two sums may have been rounded.
    if (points - reachable < 0.015 || tests.length === 0) return [];
    const run = assignment === undefined ? 'RUN' : `TERM/${assignment}`;
    return `the tests of part ${id} give only ${reachable} of its ${points} points, probably because the config had a wrong test id; correct the config, and run \`labs regrade ${run}\``;
  });
}

/** The whole reasons for which code has no verdict through no fault of its own, such as a full disk or a Go that does not work. */
function setUpWarnings(submissions: ClassDocument['submissions']): string[] {
  const blocked = submissions.flatMap((grade) => {
    const { id } = grade;
    const failure = openRuns(grade).find(
      ({ status, failure }) => status === 'harness-error' || (status === 'inconclusive' && failure?.kind === 'build'),
    )?.failure;
    if (!failure) return [];
    const detail = failure.kind === 'build' ? failure.actual : failure.hint;
    return [{ id, reason: [...new Set([failure.message, detail].filter(Boolean))].join('\n') }];
  });
  const byReason = [...groupBy(blocked, ({ reason }) => reason)].slice(0, TOLD_MAX);
  return byReason.map(([reason, own]) => `no verdict for ${listIds(own)}: ${reason}`);
}
