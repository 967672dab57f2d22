import { basename, resolve } from 'node:path';
import { groupBy } from '../../base/group-by.ts';
import { hasExtraTests } from '../../labs/courses/suite.ts';
import type { CauseView, Status, TestView } from '../../pages/student-data.ts';
import { asideLines } from '../../report/asides.ts';
import { causeRows, reachOf } from '../../report/cause-text.ts';
import { type Cause, causesOf, labelOf, sentenceOf } from '../../report/causes.ts';
import { makeDocument, type ReportDocument } from '../../report/document.ts';
import { gradedPart } from '../../report/graded-part.ts';
import { judge } from '../../report/judgement.ts';
import { codeIn, codeText } from '../../report/quoted-code.ts';
import { type VerdictLine, verdictLines } from '../../report/verdict-lines.ts';
import { isFurtherSearch } from '../../verdict/planned-run.ts';
import type { FinishedRun } from '../../verdict/run-result.ts';
import { isPending, skippedResult } from '../../verdict/run-result.ts';
import { editorLink } from './problem.ts';
import type { Project } from './project.ts';
import { isCurrent, plannedRunOf, type Row, type Slot } from './result-grid.ts';
import type { Tester } from './tester.ts';

/** The room beside the sidebar on a laptop. */
const CODE_COLUMNS = 88;

/** The notes and the causes of some tests, as `labs test` would report them. They stay after a save, until there are newer ones. */
export function studentCauses(
  rows: readonly Row[],
  project: Project,
  unported: readonly FinishedRun[],
): Pick<Status, 'notes' | 'causes' | 'next'> {
  const slots = slotsOf(rows).filter((slot) =>
    slot.isSkipped ? isCurrent(slot) : slot.run !== undefined || !slot.isExtra,
  );
  const document = documentOf([...unported, ...slots.map(lastResultOf)], project);
  const found = causesOf(document);
  const hasEnded = slots.length > 0 && slots.every(({ run }) => run !== undefined);
  if (found.length > 0 || hasEnded) project.onReport?.(document, found);
  const causes = found.map((cause) => viewOf(cause, project.editor));
  return {
    notes: [...(project.notes ?? []), ...asideLines(document.parts.flatMap(({ tests }) => tests))],
    causes,
    next: causes.find(({ label }) => label === 'error')?.plannedRun,
  };
}

/** Part → the verdicts on today's code that are known. */
export function studentVerdicts({ grid, building, project }: Tester): Map<string, VerdictLine[]> {
  const changing = new Set(grid.labs.flatMap((lab) => (lab.isStale || lab === building ? lab.entry : [])));
  const results = grid
    .results()
    .map((result) =>
      changing.has(result.plannedRun.test.entry) ? skippedResult(result.plannedRun, 'pending') : result,
    );
  // The search costs no points, so no tick waits for it.
  const isAwaited = ({ plannedRun, run }: FinishedRun) => !isPending(run) || !isFurtherSearch(plannedRun);
  const document = documentOf(results.filter(isAwaited), project);
  const causes = causesOf(document);
  return new Map(document.parts.map((part) => [part.id, verdictLines([part], causes)]));
}

/** The verdict of each row, from the last runs of its test and of that test's original. */
export function rowStates({ grid, project }: Tester): (row: Row) => TestView['state'] {
  const unported = grid.unported(grid.rows);
  const isUnported = (row: Row) => unported.some(({ plannedRun }) => plannedRun.test === row.test);
  const slots = grid.rows.flatMap((row) => (isUnported(row) ? [] : row.slots));
  const { parts } = documentOf(
    [...unported, ...slots.filter((slot) => !slot.isSkipped || isCurrent(slot)).map(lastResultOf)],
    project,
  );
  const runs = groupBy(
    parts.flatMap(({ tests }) => tests),
    ({ id }) => id,
  );
  return (row) => {
    const tests = [row, row.own ?? []].flat().flatMap(({ test }) => runs.get(test.id) ?? []);
    const { verdict = 'skipped', isPending = false } = judge({ parts: [{ tests }] }).tests[0] ?? {};
    return isPending && (verdict === 'passed' || verdict === 'skipped') ? 'open' : verdict;
  };
}

/** Test id → the points that its last runs earn. Further seeds do not count. */
export function earnedPoints({ grid, project }: Tester): Map<string, number> {
  const slots = grid.rows.flatMap((row) => row.slots.filter(({ isExtra }) => !isExtra));
  const { parts } = documentOf(slots.map(lastResultOf), project);
  return new Map(parts.flatMap(({ tests }) => tests.map(({ id, earned }) => [id, earned])));
}

function lastResultOf(slot: Slot): FinishedRun {
  return slot.run ? { plannedRun: plannedRunOf(slot), run: slot.run } : skippedResult(plannedRunOf(slot), 'pending');
}

function slotsOf(rows: readonly Row[]): Slot[] {
  return rows.flatMap(({ lab, slots }) => (lab.problem === undefined ? slots : []));
}

function documentOf(results: readonly FinishedRun[], { config, replay }: Project): ReportDocument {
  return makeDocument(results, {
    course: {
      parts: config.course.parts.map(({ id }) => gradedPart(id, config)),
      rule: config.grade.rule,
      hints: config.hints === 'off' ? 'off' : 'rule',
      hasVerdicts: hasExtraTests(config.course),
    },
    submission: '',
    replay,
  });
}

function viewOf(cause: Cause, editor: string): CauseView {
  const code = codeIn(cause.failure);
  const { place, excerpts } = code;
  return {
    label: labelOf(cause),
    sentence: sentenceOf(cause),
    place: place && `${basename(place.file)}:${place.line}`,
    code: codeText(code, CODE_COLUMNS),
    lines: excerpts.map(({ file, line }) => ({
      place: `${basename(file)}:${line}`,
      link: `${editorLink(editor, resolve(file))}:${line}`,
    })),
    rows: causeRows(cause),
    reach: reachOf(cause),
    plannedRun: {
      test: cause.run.id,
      seed: cause.run.seed,
      ...(cause.failure === cause.run.courseFailure && { variation: { checks: 'course' } }),
    },
  };
}
