import chalk from 'chalk';
import { groupBy } from '../../base/group-by.ts';
import { untestedGoNote } from '../../execution/seeking-races.ts';
import { notBegunNote, whereToStart } from '../../plan/not-begun.ts';
import { type Plan, runsOf } from '../../plan/plan.ts';
import { asideLines, leftOutIn } from '../../report/asides.ts';
import { baseSections } from '../../report/base-sections.ts';
import { causeHeading, causeText } from '../../report/cause-text.ts';
import { type Cause, causesOf } from '../../report/causes.ts';
import { luckText, tallyLine } from '../../report/closing-lines.ts';
import { keepTests } from '../../report/combine-documents.ts';
import type { PartReport } from '../../report/document.ts';
import { closingText, partHeading } from '../../report/formats/list.ts';
import { judge } from '../../report/judgement.ts';
import { MAX_TEXT_CHARS, presentable } from '../../report/presentable.ts';
import { VERDICT_MARKS } from '../../report/verdict-lines.ts';

import { windowColumns } from '../window-columns.ts';
import type { CiResult } from './run-plan.ts';

type Outcome = Pick<CiResult, 'document' | 'required'>;

const HEARTBEAT_MS = 120_000;

/** Prints a line now and then, because some systems end a job whose log is silent for long. */
export async function withHeartbeat<Result>(work: () => Promise<Result>): Promise<Result> {
  const timer = setInterval(() => console.error('note: the tests are still running'), HEARTBEAT_MS);
  return work().finally(() => clearInterval(timer));
}

/** The end of a job's log: each error once, the comparison with the base, a line for each part, and the tally. */
export function jobLog({ document: exact, required }: Outcome, plan: Plan): string {
  const document = presentable(exact, MAX_TEXT_CHARS);
  const runs = document.parts.flatMap(({ tests }) => tests);
  const isList = plan.settings.style === 'list';
  const notes = [
    // The rows of the list have the other asides.
    ...asideLines(isList ? runs.filter((run) => run.whyNoPort ?? leftOutIn(run)) : runs),
    ...untestedGoNote(plan.workspace.submission.goVersion, runsOf(plan)),
  ];
  // A stub that may hide the solution has no verdicts, and its error says why.
  const judged = new Set(runs.filter(({ status }) => status !== 'inconclusive').map(({ id }) => id));
  const stubs = isList ? [] : stubsOf(plan).filter(({ ids }) => ids.some((id) => judged.has(id)));
  const begun = keepTests(document, (id) => !stubs.some(({ ids }) => ids.includes(id)));
  const comparison = [
    ...baseSections(begun).map(({ title, lines }) => [chalk.bold(`${title}:`), ...lines].join('\n  ')),
    ...(document.unjudged ?? []),
  ];
  if (isList) return `\n${[...notes, ...comparison, closingText(document, chalk).trimEnd()].join('\n\n')}`;
  const hasRun = runs.some(({ status }) => status !== 'build-error');
  return [
    ...notes,
    ...runs.flatMap((run) => luckText(run, chalk)),
    ...causesOf(begun).map((cause) => causeInLog(cause, { document, required })),
    stubs.map(({ note }) => note).join('\n'),
    ...comparison,
    [...(hasRun ? document.parts.map((part) => partLine(part, required)) : []), tallyLine(document, chalk)].join('\n'),
  ]
    .filter(Boolean)
    .join('\n\n');
}

/** The labs that are not begun. Their failures would only say so at length. */
export function stubsOf({ tests, standIns, workspace, settings }: Plan): { ids: string[]; note: string }[] {
  if (settings.code.with !== undefined) return [];
  return [...groupBy([...tests, ...standIns], ({ test }) => test.lab ?? test.entry)].flatMap(([lab, own]) => {
    const start = whereToStart(lab, workspace.submission);
    const ids = own.map(({ test }) => test.id);
    return start ? { ids, note: notBegunNote(own[0].test, lab, start) } : [];
  });
}

/** What does not fail the job gets one line. The summary has the rest. */
function causeInLog(cause: Cause, { document, required }: Outcome): string {
  if (cause.severity === 'warning') return causeHeading(cause, chalk);
  if (!cause.outcomes.some(({ id }) => required.has(id)))
    return causeHeading(cause, chalk, undefined, `(in ${cause.run.id}, which may fail)`);
  const { replay, kind } = cause.failure;
  const isListed = document.base?.tests.some(({ id }) => id === cause.run.id);
  const rows = replay === '' || kind === 'build' || isListed ? [] : [`  replay    ${replay}`];
  return [causeText(cause, { paint: chalk, columns: windowColumns() }), ...rows].join('\n');
}

function partLine(part: PartReport, required: CiResult['required']): string {
  const { tests, tally } = judge({ parts: [part] });
  const { exitCode } = judge({ parts: [{ tests: part.tests.filter(({ id }) => required.has(id)) }] });
  const mark = exitCode === 0 ? chalk.green(VERDICT_MARKS.passed) : chalk.red(VERDICT_MARKS.failed);
  // Programs read the tally, which has no place for these but "failed".
  const open = tests.filter(({ verdict }) => verdict === 'undecided').length;
  const rest = open === 0 ? '' : `; ${open} could not be judged`;
  return `${mark} ${partHeading(part, chalk)}: ${tally.passed} of ${tests.length} tests pass${rest}`;
}
