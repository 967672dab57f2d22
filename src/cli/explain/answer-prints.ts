import chalk from 'chalk';
import { showNumber } from '../../base/show-number.ts';
import { explainRun, type FullExplanation } from '../../failures/explain/explain-run.ts';
import { type AddedPrint, badPrint, parsePrint } from '../../prints/added-print.ts';
import { printsOfLocal } from '../../prints/prints-of-local.ts';
import type { Replay } from '../../prints/replay.ts';
import { withPrints } from '../../prints/with-prints.ts';
import { viewed } from '../../report/log/log-view.ts';
import { runLog } from '../../report/log/run-log.ts';
import { ADDED_LEVEL, type LogEntry } from '../../testkit/lab-test/observed-run/log-entry.ts';
import type { RunRecord } from '../../testkit/lab-test/observed-run/run-record.ts';
import { type RunFailure, shownFailure } from '../../testkit/lab-test/test-run.ts';
import { formatLog } from '../log/format-log.ts';
import { type LogOptions, logViewOf } from '../log/log-options.ts';
import { stepAt } from './answer-questions.ts';
import type { Questions } from './explain-options.ts';
import { hanging } from './format-code.ts';

/** The lines of the log that are shown unless somebody asks for more: added prints, and others between them. */
const SHOWN = { added: 10, others: 4 } as const;

/** The prints that `--print` names, or those that follow the local variable of `--var`. */
export function printsFor({ print = [], var: name }: Questions, full: FullExplanation | undefined): AddedPrint[] {
  const code = full?.code;
  if (name === undefined || code === undefined) return print.map(parsePrint);
  return code.variables.find(name).length > 0 ? [] : printsOfLocal(name, code.program);
}

/**
 * Replays a run with prints, and shows its log. Returns the run that was shown.
 *
 * @throws LabsError for a print that cannot be made.
 */
export async function answerPrints(
  prints: readonly AddedPrint[],
  first: { replay: Replay | undefined; full: FullExplanation | undefined; failure: RunFailure | null },
  options: Questions & LogOptions & { all?: boolean },
): Promise<{ record: RunRecord; failure: RunFailure | null }> {
  const { replay, full } = first;
  const noEvents = () => badPrint('this run has no events to print in', 'leave out --print to see what is known');
  if (replay === undefined || full === undefined) throw noEvents();
  const { at = 'end' } = options;
  const step = at === 'end' ? undefined : stepAt(Number(at.replaceAll(',', '')), full.explanation.run);
  const { run, record, isSame, isAligned, remarks } = await withPrints(prints, replay);
  const failure = isSame ? first.failure : shownFailure(run);
  const explanation = (isAligned ? full : explainRun(record, failure))?.explanation;
  if (explanation === undefined) throw noEvents();
  const log = runLog(explanation, record).filter(
    ({ moment, atMs }) => step === undefined || (isAligned ? moment === step.event : atMs === step.atMs),
  );
  const isWhole = options.verbose || options.all || step !== undefined;
  for (const line of isWhole ? formatLog(log, logViewOf(options)) : formatExcerpt(log, record)) console.log(line);
  if (step !== undefined && log.length === 0) console.log(`Nothing is printed in event ${step.event}.`);
  console.log('');
  for (const remark of remarks) console.log((isSame ? chalk.dim : chalk.yellow)(hanging('', remark)));
  const subject = isSame ? 'The run' : 'With the prints, the run';
  console.log(
    failure
      ? chalk.red.bold(hanging('', `${subject} ${run.failure ? 'fails' : 'has a warning'}: ${failure.message}`))
      : `${subject} passes.`,
  );
  return { record, failure };
}

/** The last added prints before the mistake and before the failure, with the marked steps and the last other lines. */
function formatExcerpt(log: readonly LogEntry[], { steps }: RunRecord): string[] {
  const all = [...viewed(log, {})];
  const texts = new Set(
    steps.flatMap(({ prints = [] }) => prints.flatMap(({ level, text }) => (level === ADDED_LEVEL ? text : []))),
  );
  const isAdded = ({ kind, text }: LogEntry) => kind === 'print' && texts.has(text);
  const added = all.filter(isAdded);
  const mistake = all.find(({ kind }) => kind === 'mistake');
  const consequence = all.findLast(({ kind }) => kind === 'consequence');
  const until = (end: LogEntry | undefined) => added.filter(({ moment }) => end === undefined || moment <= end.moment);
  const byNearness = [
    ...until(mistake ?? consequence).slice(-SHOWN.added / 2),
    ...until(consequence).reverse(),
    ...added,
  ];
  const near = [...new Set(byNearness)].slice(0, SHOWN.added);
  const from = all.findIndex((entry) => near.includes(entry));
  const others = all.filter((entry, place) => place >= from && !isAdded(entry));
  // The stack of a panic would push the faults out.
  const between = others.filter(({ kind, moment }) => kind !== 'print' || moment !== all.at(-1)?.moment);
  const shown = new Set([...near, mistake, consequence, ...between.slice(-SHOWN.others)]);
  const lines: string[] = [];
  let [count, hasGap] = [0, false];
  for (const entry of all) {
    hasGap ||= count > 0 && !shown.has(entry) && isAdded(entry);
    if (!shown.has(entry)) continue;
    lines.push(...(hasGap ? [chalk.dim('…'.padStart(9))] : []), ...formatLog([entry], { folds: false }));
    [count, hasGap] = [count + 1, false];
  }
  const head = `${count} of the log’s ${showNumber(all.length)} lines; for more, add -v, --from, --to or --server`;
  return count === all.length ? lines : [chalk.dim(hanging('', head)), ...lines];
}
