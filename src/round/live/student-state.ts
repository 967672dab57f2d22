import { basename, dirname } from 'node:path';
import { groupBy } from '../../base/group-by.ts';
import { findReference } from '../../base/reference-path.ts';
import { showNumber } from '../../base/show-number.ts';
import type { PartReport } from '../../report/document.ts';
import { markOf } from '../../report/mark.ts';
import type { Problem, Score, SeedView, Status, StudentState, TestView } from '../../report/pages/student-data.ts';
import { plannedName } from '../../report/test-name.ts';
import { VERDICTS } from '../../runner/verdict/points.ts';
import { isScenario, isSearch } from '../../testkit/lab-test/lab-test.ts';
import { searchedRuns } from './idle-search.ts';
import { hasFailed, isCurrent, isStub, type Row, type Slot } from './result-grid.ts';
import { untraced } from './seek-causes.ts';
import { lastReport, rowState, studentCauses, studentVerdicts } from './student-verdicts.ts';
import type { Tester } from './tester.ts';

/** Everything that the student's page shows. @param problems besides those of the labs. */
export function studentState(tester: Tester, problems: readonly Problem[]): StudentState {
  const { grid, project } = tester;
  const { config, language } = project;
  const waits = grid.waits();
  const active = grid.activeRows();
  const verdicts = studentVerdicts(tester);
  const report = lastReport(grid.rows, tester);
  const unbuilt = new Set(unbuiltAmong(active).map(({ part }) => part));
  const parts = config.course.parts.flatMap(({ id, title }) => {
    const rows = grid.rows.filter(({ part }) => part === id);
    if (rows.length === 0) return [];
    const reason = rows.every((row) => row.ourLab || row.lab.problem === 'absent')
      ? rows.some(({ lab }) => isStub(lab))
        ? 'not begun'
        : 'no code yet'
      : waits.get(id);
    // A test of the handout shares the row of its port, and the course's tests come first.
    const listed = rows.filter((row) => !rows.some(({ own }) => own === row));
    const tests = listed.toSorted((a, b) => Number(a.test.isExtra) - Number(b.test.isExtra)).map(({ test }) => test.id);
    const score = scoreOf(
      report.parts.filter((part) => part.id === id),
      unbuilt,
    );
    return [
      { id, title, tests, score, verdicts: verdicts.get(id) ?? [], isWatched: grid.watched.has(id), waits: reason },
    ];
  });
  const runs = groupBy(
    report.parts.flatMap(({ tests }) => tests),
    ({ id }) => id,
  );
  const hasReference =
    findReference('labs') !== undefined && !config.course.tests.some(({ entry }) => entry.lacksReference);
  return {
    folder: { name: nameOf(project.folder), course: config.title, language, hasReference },
    parts,
    score: scoreOf(
      report.parts.filter(({ id }) => grid.watched.has(id)),
      unbuilt,
    ),
    status: statusOf(tester, active, problems),
    ...Object.fromEntries(
      grid.rows.map((row) => [`test ${row.test.id}`, { ...testView(row, tester), state: rowState(row, runs) }]),
    ),
  };
}

/** The rows whose code does not build. Their last runs are those of other code. */
function unbuiltAmong(rows: readonly Row[]): Row[] {
  return rows.filter(({ lab }) => typeof lab.problem === 'object');
}

/** The points as the terminal rounds them. @param unbuilt the ids of the parts whose code does not build. */
function scoreOf(parts: readonly PartReport[], unbuilt: ReadonlySet<string>): Score {
  const { earned, points, bonus } = markOf(parts);
  if (parts.some(({ id }) => unbuilt.has(id))) return { earned: undefined, points: showNumber(points) };
  return {
    earned: showNumber(earned),
    points: showNumber(points),
    ...(bonus?.earned && { bonus: showNumber(bonus.earned) }),
  };
}

/** The name by which a student knows the folder. Every hand-out has a `src`. */
export function nameOf(folder: string): string {
  return basename(basename(folder) === 'src' ? dirname(folder) : folder);
}

function statusOf(tester: Tester, rows: readonly Row[], others: readonly Problem[]): Status {
  const { grid, building, change, isPaused } = tester;
  const done = rows.flatMap(({ slots }) => slots.filter(isCurrent)).length;
  const broken = unbuiltAmong(rows);
  // The compiler says the same about the handout's tests and about ours.
  const told = broken.every(({ ourLab }) => ourLab) ? broken : broken.filter(({ ourLab }) => !ourLab);
  const problems = [...new Set(told.map(({ lab }) => lab))].flatMap(({ problem }) =>
    typeof problem === 'object' ? [problem] : [],
  );
  const stub = grid.rows.find(({ lab, part }) => isStub(lab) && grid.watched.has(part))?.lab.notBegun;
  return {
    building: (building ?? rows.find(({ lab }) => lab.isStale)?.lab)?.entry.name,
    done,
    total: done + grid.due().length,
    searched: rows.reduce((sum, row) => sum + searchedRuns(row), 0),
    // An error in Raft is an error of every lab above it.
    problems: [...new Map([...others, ...problems].map((problem) => [JSON.stringify(problem), problem])).values()],
    change,
    isPaused,
    seeksCauses: untraced(grid).length > 0,
    ...studentCauses(rows, tester),
    notBegun: stub && { notes: stub.notes, next: stub.next },
  };
}

function testView(row: Row, { project: { config }, running, grid, building }: Tester): Omit<TestView, 'state'> {
  const { test, part, lab, slots } = row;
  const points = config.parts[part]?.tests[test.id] ?? 0;
  const isOld = (slot: Slot) => slot.run !== undefined && (!isCurrent(slot) || lab.isStale || lab === building);
  const seedView = (slot: Slot): SeedView => {
    const last = slot.run === undefined ? 'open' : VERDICTS[slot.run.status];
    const { seed, variation } = slot;
    return {
      seed,
      ...(variation && { hasHolds: true }),
      state: slot.skipReason && !isCurrent(slot) ? 'skipped' : last,
      isOld: isOld(slot),
      isRunning: running.has(slot),
    };
  };
  const failed = grid.watched.has(part) ? failedSlotOf(row) : undefined;
  const message = failed?.run?.failure?.message ?? '';
  return {
    id: test.id,
    title: test.title,
    isExtra: test.isExtra,
    ...(isScenario(test) && { isScenario: true }),
    ...(isSearch(test) && { isSearch: true }),
    ...(test.kind === 'original' && { isOriginal: true }),
    name: plannedName((row.own ?? row).test),
    goName: test.courseName,
    own: row.own?.test.id,
    isFurtherFailure:
      failed !== undefined && slots.filter(hasFailed).every(({ run }) => run?.courseStatus === 'passed'),
    points,
    seeds: slots.map(seedView),
    build: lab.problem === undefined ? lab.build?.id : undefined,
    hasEarlier: lab.earlier !== undefined,
    failure: failed && { seed: failed.seed, message, isOld: isOld(failed) },
  };
}

function failedSlotOf({ slots }: Row): Slot | undefined {
  const failed = slots.filter(hasFailed);
  return failed.find(isCurrent) ?? failed[0];
}
