import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import { shorten, showCall } from '../record/describe-step.ts';
import type { Row } from '../record/row.ts';
import type { Table } from '../record/table.ts';
import { TABLE_ROWS_MAX } from '../record/table.ts';
import type { History } from '../trail/history.ts';
import { nearestRows } from '../trail/history-of.ts';
import type { Trail } from '../trail/trail.ts';
import { keyChangesOf } from './key-changes.ts';
import { describeEnd, keyHistoryOf, rowsOfEntries } from './key-history.ts';
import { type KeyStory, keyStoryOf, writeBehind } from './key-story.ts';
import { linkOf } from './link-of.ts';
import { rowsOfLink } from './link-rows.ts';
import { groupLabel } from './shard-groups.ts';

/** What was seen of a wrong value in a key/value store. */
export interface StoreFacts {
  trail: Trail;
  story?: KeyStory | undefined;
  history?: History | undefined;
  /** The history in short. */
  table?: Table;
}

export function storeFactsOf(trail: Trail): StoreFacts {
  const { run, code, question, operation, key } = trail;
  const story = code && keyStoryOf(trail, code);
  const whole = code && story && keyHistoryOf(trail, code, story);
  const short = whole?.rows.filter(({ isInShort }) => isInShort) ?? rowsWithoutVariables(trail);
  if (whole === undefined && short.length === 0) return { trail };
  const { write } = (story && keyChangesOf(trail).repeated) ?? {};
  const twice = write && `${showCall(run.method(write.method), [write.text])} is executed twice`;
  const gist = twice || question.clientsSaw;
  const title = `The history of key ${shorten(key ?? '')}, in ${gist ? `which ${gist}` : 'short'}`;
  const rows = short.slice(-TABLE_ROWS_MAX).map((row) => withGroup(run, row, story));
  // Without evidence, the operation is only the last one that has returned.
  const showsFailure = question.evidence.length > 0 && rows.some(({ event }) => event === operation?.end);
  const history = whole && nearestRows({ ...whole, gist }, short);
  return { trail, story, history, table: { title, rows, showsFailure } };
}

/** The log entries of the write that has gone wrong, and the wrong result. */
function rowsWithoutVariables(trail: Trail): Row[] {
  const { run, question, key, operation } = trail;
  const link = linkOf(trail);
  const isNamed = link !== undefined || (question.kind === 'wrong-value' && question.evidence.length > 0);
  if (!isNamed || key === undefined || !operation?.end) return [];
  const write = writeBehind(trail, operation);
  const ofWrite = [...(write ? rowsOfEntries(trail, write) : []), ...(link ? rowsOfLink(run, link) : [])];
  const end = { event: operation.end, node: operation.node, text: describeEnd(run, operation) };
  return ofWrite.length > 0 || question.clientsSaw ? [...ofWrite, end].sort((a, b) => a.event - b.event) : [];
}

/** An execution names the server that has made it first. Any other change of several replicas is that of their group. */
function withGroup(run: RecordedRun, row: Row, story: KeyStory | undefined): Row {
  const isOfOne = !row.laterNodes?.length || story?.stores.some(({ step }) => step.event === row.event);
  return isOfOne ? row : { ...row, who: groupLabel(run, row.node ?? 0) };
}
