import { basename } from 'node:path';
import { showNumber } from '../../base/show-number.ts';
import { shownLine } from '../../base/shown-text.ts';
import type { FactTable, TableRow } from '../../testkit/lab-test/root-cause.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { shorten } from '../record/describe-step.ts';
import type { RecordedRun } from '../record/recorded-run.ts';
import type { History } from '../trail/history.ts';
import type { Trail } from '../trail/trail.ts';
import { timeOf } from '../waits/wait.ts';
import { keyHistoryOf, showEnds } from './key-history.ts';
import { type KeyStory, keyStoryOf } from './key-story.ts';
import { groupLabel } from './shard-groups.ts';
import { hasHangingCall, type Standstill, standstillOf } from './standstill.ts';
import { standstillRows } from './standstill-rows.ts';

/** What was seen in a key/value store that has failed: the story of a wrong value, or the groups of a hang. */
export interface StoreFacts {
  trail: Trail;
  story?: KeyStory;
  history?: History;
  standstill?: Standstill;
  table?: Omit<FactTable, 'position'>;
}

const ROWS_MAX = 12;
const ROW_CHARS_MAX = 300;

export function storeFactsOf(trail: Trail, code: ParsedCode): StoreFacts {
  const { run, failure, operation } = trail;
  const story = keyStoryOf(trail, code);
  if (story !== undefined) {
    const history = keyHistoryOf(run, code, story);
    const table = tableOf(`The history of ${history.subject}, in short`, shortRows(run, history));
    // Without evidence, the operation is only the last one that has returned.
    const showsFailure = failure.evidence.length > 0 && table.rows.some(({ event }) => event === story.operation.end);
    // The words of a course's tester stay as they are.
    const heading = showsFailure && !run.record.original ? headingOf(run, story) : undefined;
    return { trail, story, history, table: { ...table, showsFailure, ...(heading && { heading }) } };
  }
  const hangs =
    failure.kind === 'liveness' ||
    (operation ? operation.end === undefined : run.record.original && hasHangingCall(run));
  const standstill = hangs ? standstillOf(run, code, operation) : undefined;
  if (standstill === undefined) return { trail };
  const title = `The groups at ${showNumber(run.record.endMs / 1_000, 1)} s`;
  const table = tableOf(title, standstillRows(run, code, standstill));
  const showsFailure = standstill.clients.some((each) => each.operation === operation);
  return { trail, standstill, table: { ...table, showsFailure } };
}

/** The checker sees only results, so it cannot tell that a server still has the value. */
function headingOf(run: RecordedRun, { unread, operation }: KeyStory): string | undefined {
  if (unread === undefined) return undefined;
  const [, held] = showEnds(undefined, unread.value);
  const result = shorten(run.value(operation.value));
  return shownLine(`a get returned ${result}, although ${run.name(unread.step.node)} holds ${held}`);
}

function shortRows(run: RecordedRun, { rows }: History): TableRow[] {
  const short = rows.filter(({ isInShort }) => isInShort);
  const width = timeOf(run, short.at(-1)?.event ?? 0).length;
  return short.map(({ event, nodes: [node = 0, other], text, place }) => ({
    event,
    who: `${timeOf(run, event).padStart(width)} ${other === undefined ? run.name(node) : groupLabel(run, node)}`,
    text: place ? `${text} [${basename(place.file)}:${place.line}]` : text,
  }));
}

function tableOf(title: string, rows: readonly TableRow[]): Omit<FactTable, 'position'> {
  const shown = rows.slice(-ROWS_MAX).map((row) => ({ ...row, text: shownLine(row.text, ROW_CHARS_MAX) }));
  return { title: shownLine(title), rows: shown };
}
