import { groupBy } from '../../../base/group-by.ts';
import { repetitionForLog } from '../../../failures/root-cause/add-causes.ts';
import type { Explainer } from '../../../failures/root-cause/explainer.ts';
import type { LogView } from '../../../report/log/log-view.ts';
import { addedEntries, byTime } from '../../../report/log/run-log.ts';
import { LimitedExplainer } from '../../../round/limited-explainer.ts';
import type { LogFile } from '../../../runner/execution/log-file.ts';
import type { FinishedRun } from '../../../runner/verdict/run-result.ts';
import type { LogEntry } from '../../../testkit/lab-test/observed-run/log-entry.ts';
import { formatLog } from './format-log.ts';

const WRITE_CHARS = 2 ** 16;

export interface LogOutput {
  file: LogFile;
  view: LogView;
  stream: NodeJS.WriteStream;
  /** False if the course shows only facts. */
  hasMarks: boolean;
}

/** Prints the log of the run that has just ended. @param explainer repeats the run for its marks. */
export async function printRunLog(result: FinishedRun, output: LogOutput, explainer: Explainer): Promise<void> {
  const { file, view, stream, hasMarks } = output;
  const isOriginal = result.plannedRun.test.original !== undefined;
  // The report tells of an error in the explanation.
  const recorded = isOriginal || hasMarks ? await recordedEntries(result, explainer).catch(() => []) : [];
  const others = recorded.filter(({ kind }) => kind === 'fault' || (hasMarks && kind !== 'print'));
  const entries = merged(isOriginal ? attributed(file.entries(), recorded) : file.entries(), others);
  // A reader may be slow, or stop early: `labs test -v | less`.
  const write = (text: string) => new Promise((resolve) => stream.write(text, resolve));
  let text = '';
  for (const line of formatLog(entries, view, stream)) {
    text += `${line}\n`;
    if (text.length < WRITE_CHARS) continue;
    await write(text);
    text = '';
  }
  if (text !== '') await write(text);
}

async function recordedEntries(result: FinishedRun, explainer: Explainer): Promise<LogEntry[]> {
  const { subject, bounds } = repetitionForLog(result) ?? {};
  if (subject === undefined) return [];
  if (explainer instanceof LimitedExplainer) return (await explainer.logOf(subject, bounds)) ?? [];
  const full = await explainer.explain(subject, 'steps', bounds);
  return full ? addedEntries(full.explanation) : [];
}

/** All servers of a handout's own test share one output. Its record has fewer lines, but knows who has printed them. */
function* attributed(prints: Iterable<LogEntry>, recorded: readonly LogEntry[]): Generator<LogEntry> {
  const keyOf = ({ kind, atMs, text }: LogEntry) => `${kind} ${Math.floor(atMs)} ${text.slice(0, 200)}`;
  const twins = groupBy(recorded, keyOf);
  for (const print of prints) yield { ...(twins.get(keyOf(print))?.shift() ?? print), text: print.text };
}

function* merged(entries: Iterable<LogEntry>, others: readonly LogEntry[]): Generator<LogEntry> {
  const waiting = others.toSorted(byTime);
  for (const entry of entries) {
    while (waiting[0] !== undefined && byTime(waiting[0], entry) < 0) yield* waiting.splice(0, 1);
    yield entry;
  }
  yield* waiting;
}
