import chalk from 'chalk';
import { showNumber } from '../../../base/show-number.ts';
import { explainRun } from '../../../failures/explain/explain-run.ts';
import { printsOfLocal } from '../../../failures/prints/prints-of-local.ts';
import { badPrint, parsePrint } from '../../../failures/prints/probe-plan.ts';
import { withPrints } from '../../../failures/prints/with-prints.ts';
import { hanging } from '../../../report/explanation/format-code.ts';
import { screenAbove } from '../../../report/explanation/screen-above.ts';
import { viewed } from '../../../report/log/log-view.ts';
import { runLog } from '../../../report/log/run-log.ts';
import { stepsAt, unknownVariable } from '../../../round/questions/answer-questions.ts';
import type { ExplainedRun } from '../../../round/questions/explained-run.ts';
import { logViewIn, partialNote } from '../../../round/questions/format-list.ts';
import { ADDED_LEVEL, type LogEntry } from '../../../testkit/lab-test/observed-run/log-entry.ts';
import type { RunRecord } from '../../../testkit/lab-test/observed-run/run-record.ts';
import { type RunFailure, shownFailure } from '../../../testkit/lab-test/test-run.ts';
import { formatLog } from '../log/format-log.ts';

/** The lines of the log that are shown unless somebody asks for more: added prints, and others between them. */
const SHOWN = { added: 10, others: 4 } as const;

/**
 * Replays a run with prints, and shows its log. Returns the run that was shown.
 *
 * @throws LabsError for a print that cannot be made.
 */
export async function answerPrints(
  explained: ExplainedRun,
): Promise<{ record: RunRecord; failure: RunFailure | null }> {
  const { options, workspace, bounds } = explained.setting;
  const { hints } = workspace.config;
  const [full, replay] = [await explained.full(), await explained.replay()];
  const noEvents = () => badPrint('this run has no events to print in', 'leave out --print to see what is known');
  if (replay === undefined || full === undefined) throw noEvents();
  const { var: name, print = [] } = options;
  const { code } = full;
  const prints = name !== undefined && code ? printsOfLocal(name, code.program) : print.map(parsePrint);
  if (name !== undefined && code && prints.length === 0) throw unknownVariable(name, code, full.explanation.run);
  if (options.json) throw badPrint(`'${name}' is a local variable, which has no list in JSON`, 'leave out --json');
  const steps = stepsAt(options, full.explanation.run);
  const [step] = steps;
  const { run, record, isSame, isAligned, remarks } = await withPrints(prints, {
    ...replay,
    sources: code?.code.sources,
  });
  const isCut = (bounds.events ?? bounds.limitMs) !== undefined;
  const failure = isSame ? explained.subject.failure : isCut ? null : shownFailure(run);
  const explanation = (isAligned ? full : explainRun(record, failure, undefined, { hints }))?.explanation;
  if (explanation === undefined) throw noEvents();
  const log = runLog(explanation, record).filter(
    ({ moment, atMs }) =>
      step === undefined || steps.some((each) => (isAligned ? moment === each.event : atMs === each.atMs)),
  );
  const subject = isSame ? 'The run' : 'With the prints, the run';
  const verdict =
    failure &&
    `${subject} ${(isSame ? explained.subject.run : run).failure ? 'fails' : 'has a warning'}: ${failure.message}`;
  const foot = [
    '',
    ...(step !== undefined && log.length === 0 ? [`Nothing is printed in event ${step.event}.`] : []),
    ...partialNote({ ...replay.record, code: undefined }),
    ...remarks.map((remark) => (isSame ? chalk.dim : chalk.yellow)(hanging('', remark))),
    ...(isCut && !isSame ? [] : [verdict ? chalk.red.bold(hanging('', verdict)) : `${subject} passes.`]),
  ];
  const isWhole =
    options.verbose ||
    options.all ||
    options.fold === false ||
    (options.server ?? options.from ?? options.to ?? step) !== undefined;
  const lines = isWhole
    ? formatLog(log, logViewIn(explanation.run, options))
    : formatExcerpt(log, record, screenAbove(foot, false).rows);
  for (const line of [...lines, ...foot]) console.log(line);
  return { record, failure };
}

/** The last added prints before the mistake and before the failure, with these two steps and the last other lines. */
function formatExcerpt(log: readonly LogEntry[], { steps }: RunRecord, rows: number): string[] {
  const all = [...viewed(log, {})];
  const levels = new Map(steps.flatMap(({ prints = [] }) => prints.map(({ text, level }) => [text, level] as const)));
  const added = new Set(all.filter(({ text }) => levels.get(text) === ADDED_LEVEL));
  const mistake = all.find(({ kind }) => kind === 'mistake');
  const consequence = all.findLast(({ kind }) => kind === 'consequence');
  const [beforeMistake = [], beforeFailure = []] = [mistake ?? consequence, consequence].map((end) =>
    [...added].filter(({ moment }) => end === undefined || moment <= end.moment).reverse(),
  );
  const byNearness = [
    ...new Set([...beforeFailure.flatMap((entry, at) => [beforeMistake[at] ?? entry, entry]), ...added]),
  ];
  for (let count: number = SHOWN.added; ; count--) {
    const near = byNearness.slice(0, count);
    const from = all.findIndex((entry) => near.includes(entry));
    const others = all.filter((entry, at) => at >= from && !added.has(entry) && levels.get(entry.text) !== 'panic');
    const shown = new Set([...near, mistake, consequence, ...others.slice(-Math.min(count, SHOWN.others))]);
    const lines = formatShown(all, shown, added);
    if (count === 1 || lines.join('\n').split('\n').length <= rows) return lines;
  }
}

/** Some entries of a log, with dots where added prints are left out between them. */
function formatShown(
  all: readonly LogEntry[],
  shown: ReadonlySet<LogEntry | undefined>,
  added: ReadonlySet<LogEntry>,
): string[] {
  const lines: string[] = [];
  let [count, hasGap] = [0, false];
  for (const entry of all) {
    hasGap ||= count > 0 && !shown.has(entry) && added.has(entry);
    if (!shown.has(entry)) continue;
    lines.push(...(hasGap ? [chalk.dim('…'.padStart(9))] : []), ...formatLog([entry], { folds: false }));
    [count, hasGap] = [count + 1, false];
  }
  const head = `${count} of the log’s ${showNumber(all.length)} lines; for more, add -v, --from, --to or --server`;
  return count === all.length ? lines : [chalk.dim(hanging('', head)), ...lines];
}
