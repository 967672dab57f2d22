import { basename, resolve } from 'node:path';
import { asideLines } from '../../report/asides.ts';
import { causeRows, reachOf } from '../../report/cause-text.ts';
import { type Cause, causesOf, labelOf, sentenceOf } from '../../report/causes.ts';
import { makeDocument, type ReportDocument, type TestReport } from '../../report/document.ts';
import { judge } from '../../report/judgement.ts';
import type { CauseView, RunRequest, Status, TestView } from '../../report/pages/student-data.ts';
import { codeIn, codeText } from '../../report/quoted-code.ts';
import { type VerdictLine, verdictLines } from '../../report/verdict-lines.ts';
import { type FinishedRun, isFurtherSearch, isPending, skippedResult } from '../../runner/verdict/run-result.ts';
import { editorLink } from './problem.ts';
import { isCurrent, plannedRunOf, type Row, resultOfSlot, type Slot } from './result-grid.ts';
import type { Tester } from './tester.ts';

/** The room beside the sidebar on a laptop. */
const CODE_COLUMNS = 88;
/** A row with two tests shows the first of these that one of them has. */
const ROW_VERDICTS = ['failed', 'undecided', 'passed'] as const;

/** The notes and the causes of some tests, as `labs test` would report them. They stay after a save, until there are newer ones. */
export function studentCauses(rows: readonly Row[], tester: Tester): Pick<Status, 'notes' | 'causes' | 'next'> {
  const { project } = tester;
  const built = rows.filter((row) => row.lab.problem === undefined);
  const document = lastReport(built, tester);
  const found = causesOf(document);
  const runs = document.parts.flatMap(({ tests }) => tests);
  const hasEnded = runs.length > 0 && !runs.some(isPending);
  if (found.length > 0 || hasEnded) project.onReport?.(document, found);
  const causes = found.map((cause) => viewOf(cause, built, project.editor));
  return {
    notes: [...(project.notes ?? []), ...asideLines(runs)],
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
  const document = makeDocument(results.filter(isAwaited), project.context);
  const causes = causesOf(document);
  // Nor is it in the tally of `labs test`. The bugs that it finds are among the causes.
  const isTallied = ({ id }: TestReport) => grid.find(id)?.test.kind !== 'search';
  return new Map(
    document.parts.map((part) => [part.id, verdictLines([{ ...part, tests: part.tests.filter(isTallied) }], causes)]),
  );
}

/** The report of the last runs of some rows. Their states, their points and the costs of their errors all come from it. */
export function lastReport(rows: readonly Row[], { project }: Tester): ReportDocument {
  return makeDocument(
    rows.flatMap(({ slots }) => slots.flatMap(lastResultOf)),
    project.context,
  );
}

/** The verdict on a row's test together with its original. @param runs those of {@link lastReport}, by their tests. */
export function rowState(row: Row, runs: ReadonlyMap<string, readonly TestReport[]>): TestView['state'] {
  const rows = [row, row.own ?? []].flat();
  const tests = rows.flatMap(({ test }) => runs.get(test.id) ?? []);
  const judged = judge({ parts: [{ tests }] }).tests;
  const verdict = ROW_VERDICTS.find((each) => judged.some((test) => test.verdict === each)) ?? 'skipped';
  const isOpen =
    judged.some((test) => test.isPending) ||
    rows.some(({ slots }) => slots.some((slot) => slot.isExtra && !slot.run && !slot.skipReason));
  return isOpen && (verdict === 'passed' || verdict === 'skipped') ? 'open' : verdict;
}

/** A further seed counts only once it has run. */
function lastResultOf(slot: Slot): FinishedRun[] {
  const { run, explained, isExtra, skipReason, row } = slot;
  if (run !== undefined && row.lab.problem !== 'absent' && (!skipReason || isCurrent(slot)))
    return [explained ?? resultOfSlot(slot, run)];
  return isExtra ? [] : [skippedResult(plannedRunOf(slot), skipReason ?? 'pending')];
}

function viewOf(cause: Cause, rows: readonly Row[], editor: string): CauseView {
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
    // An excerpt may begin with the wrong step.
    rows: causeRows(cause).filter(([name, text]) => name !== 'step' || !excerpts.some(({ lead }) => lead === text)),
    reach: reachOf(cause),
    plannedRun: requestFor(cause, rows),
  };
}

function requestFor({ run, failure }: Cause, rows: readonly Row[]): RunRequest {
  const slot = rows.find(({ test }) => test.id === run.id)?.slots.find(({ seed }) => seed === run.seed);
  const { omittedFaults } = slot?.explained?.plannedRun.variation ?? {};
  const variation = {
    ...(omittedFaults && slot?.variation?.omittedFaults === undefined && { omittedFaults }),
    ...(failure === run.courseFailure && { checks: 'course' as const }),
  };
  return { test: run.id, seed: run.seed, ...(Object.keys(variation).length > 0 && { variation }) };
}
