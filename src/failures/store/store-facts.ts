import { basename } from 'node:path';
import { shownLine } from '../../base/shown-text.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { FactTable, TableRow } from '../../testkit/lab-test/root-cause.ts';
import type { RunFailure } from '../../testkit/lab-test/test-run.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { shorten, showCall } from '../record/describe-step.ts';
import type { History, HistoryRow } from '../trail/history.ts';
import { nearestRows } from '../trail/history-of.ts';
import type { Trail } from '../trail/trail.ts';
import { hangTableOf } from '../waits/hang-table.ts';
import { timeOf, type Wait } from '../waits/wait.ts';
import { type Execution, executionsOf } from './executions.ts';
import { writesOf } from './find-variables.ts';
import { describeEnd, ENTRIES_MAX, keyHistoryOf, rowOfEntry } from './key-history.ts';
import { type KeyStory, keyStoryOf, namedWrite } from './key-story.ts';
import { groupLabel } from './shard-groups.ts';

/** What was seen in a key/value store that has failed: the story of a wrong value, or what a waiting client sees. */
export interface StoreFacts {
  trail: Trail;
  story?: KeyStory | undefined;
  history?: History | undefined;
  /** The waiting client's view, or else the history in short. */
  table?: Omit<FactTable, 'position'>;
}

const ROWS_MAX = 12;
const ROW_CHARS_MAX = 300;

/** @param code absent for a run that was too long to record with its statements. */
export function storeFactsOf(
  trail: Trail,
  code: ParsedCode | undefined,
  failure: RunFailure,
  waits: readonly Wait[],
): StoreFacts {
  const { run, operation, key } = trail;
  const hang = hangTableOf(trail, code, failure, waits);
  if (hang !== undefined)
    return { trail, table: { ...tableOf(hang.title, hang.rows), showsFailure: hang.showsFailure } };
  const story = code && keyStoryOf(trail, code);
  const whole = code && story && keyHistoryOf(run, code, story);
  const short = whole?.rows.filter(({ isInShort }) => isInShort) ?? rowsWithoutVariables(trail, failure);
  if (whole === undefined && short.length === 0) return { trail };
  const { isTwice, write, executions = [] } = story ?? {};
  const twice = isTwice && write && `${showCall(run.method(write.method), [write.text])} is executed twice`;
  const gist = twice || failure.clientsSaw;
  const title = `The history of key ${shorten(key ?? '')}, in ${gist ? `which ${gist}` : 'short'}`;
  const table = tableOf(title, shortRows(run, short, executions));
  // Without evidence, the operation is only the last one that has returned.
  const showsFailure = failure.evidence.length > 0 && table.rows.some(({ event }) => event === operation?.end);
  return { trail, story, history: whole && nearestRows({ ...whole, gist }, short), table: { ...table, showsFailure } };
}

/** The log entries of the write that has gone wrong, and the wrong result. */
function rowsWithoutVariables(trail: Trail, failure: RunFailure): HistoryRow[] {
  const { run, key, operation } = trail;
  if (failure.kind !== 'safety' || failure.evidence.length === 0 || key === undefined || !operation?.end) return [];
  const write = namedWrite(trail, operation, writesOf(run, key));
  const entries = write
    ? executionsOf(trail, write, []).flatMap(({ entry }) => (entry ? rowOfEntry(run, entry, write) : []))
    : [];
  const end = { event: operation.end, nodes: [operation.node], text: describeEnd(run, operation) };
  const rows = [...entries.slice(0, ENTRIES_MAX), end].sort((a, b) => a.event - b.event);
  return entries.length > 0 || failure.clientsSaw ? rows : [];
}

/** An execution names the server that has made it first. Any other change of several replicas is that of their group. */
function shortRows(run: RecordedRun, short: readonly HistoryRow[], executions: readonly Execution[]): TableRow[] {
  const width = timeOf(run, short.at(-1)?.event ?? 0).length;
  return short.map(({ event, nodes: [node = 0, other], text, place }) => {
    const isOfOne = other === undefined || executions.some(({ store }) => store?.step.event === event);
    return {
      event,
      who: `${timeOf(run, event).padStart(width)} ${isOfOne ? run.name(node) : groupLabel(run, node)}`,
      text: place ? `${text} [${basename(place.file)}:${place.line}]` : text,
    };
  });
}

function tableOf(title: string, rows: readonly TableRow[]): Omit<FactTable, 'position'> {
  const shown = rows.slice(-ROWS_MAX).map((row) => ({ ...row, text: shownLine(row.text, ROW_CHARS_MAX) }));
  return { title: shownLine(title), rows: shown };
}
