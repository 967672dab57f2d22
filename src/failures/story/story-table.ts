import { groupsOf } from '../../base/group-by.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RunRecord } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { nameOf } from '../record/describe-step.ts';
import { faultsText } from '../record/fault-lines.ts';
import type { Row } from '../record/row.ts';
import type { Table } from '../record/table.ts';
import type { Story } from './story.ts';

const STEPS_MAX = 8;
const CRASHES_MAX = 3;
const OTHER_FAULTS_MAX = 2;
/** The crashes themselves have rows. */
const OF_CRASHES = ['crash', 'restart', 'crash-point'];
/** With fewer faults, a smaller run would tell little more. */
const SHRINKABLE_FAULTS_MIN = 3;

/** The most telling rows of a story, and the crashes and other faults between them, in the order of time. */
export function storyTable(run: RecordedRun, code: ParsedCode | undefined, story: Story): Table {
  const steps = story.rows.slice(0, STEPS_MAX).map((row) => ({ ...row, place: code?.statementAt(row.site ?? -1) }));
  const from = Math.min(...steps.map(momentOf));
  const until = Math.max(...steps.map(momentOf));
  const origin = story.keyEvents.find(({ isCause }) => isCause)?.event ?? until;
  // The fault behind a story may have struck before its first row, so the last ones before it count, too.
  const nearest = (rows: readonly Row[], most: number, mostBefore: number) => {
    const past = rows.filter((row) => momentOf(row) < until);
    const told = past.slice(Math.max(0, past.findLastIndex((row) => momentOf(row) < from) + 1 - mostBefore));
    const before = told.filter((row) => momentOf(row) < origin).reverse();
    return [...before, ...told.filter((row) => momentOf(row) > origin)].slice(0, most);
  };
  const stops = groupsOf(run.record.stops, ({ atMs }) => atMs).map((same) => crashRow(run, same));
  const faults = run.record.faults.filter(({ kind, isRepair }) => !isRepair && !OF_CRASHES.includes(kind));
  const faultRows = groupsOf(faults, ({ event }) => event).map(
    (same): Row => ({ event: same[0].event, atMs: same[0].atMs, node: null, text: faultsText(run, same) }),
  );
  const rows = [
    ...steps,
    ...nearest(stops, CRASHES_MAX, 1),
    ...nearest(faultRows, OTHER_FAULTS_MAX, OTHER_FAULTS_MAX),
  ].sort((a, b) => momentOf(a) - momentOf(b));
  const injected = run.record.faults.filter(({ event, isRepair }) => event < until && !isRepair);
  const mayShrink = story.holdsUnderAnyFaults && injected.length >= SHRINKABLE_FAULTS_MIN;
  return { title: story.title, rows, isStory: true, ...(mayShrink && { mayShrink }) };
}

/** Faults lie between two events. */
function momentOf({ event, atMs }: Row): number {
  return atMs === undefined ? event : event + 0.5;
}

function crashRow(run: RecordedRun, stops: readonly [RunRecord['stops'][number], ...RunRecord['stops']]): Row {
  const [{ event, atMs, node }] = stops;
  const crashed = new Set(stops.map((each) => run.name(each.node)));
  if (crashed.size > 1) return { event, atMs, node: null, text: `crash ${[...crashed].join(', ')}` };
  const step = run.step(event);
  const { sends = [], replies = [], persists } = step?.node === node ? step : {};
  const names = (places: readonly number[]) =>
    [...new Set(places.flatMap((place) => run.record.messages[place] ?? []).map(nameOf))].join(', ');
  const deeds = [
    ...(persists ? ['saved its state'] : []),
    ...(sends.length > 0 ? [`sent ${names(sends)}`] : []),
    ...(replies.length > 0 ? [`answered ${names(replies)}`] : []),
  ];
  const unsaved = persists ? '' : ', but saved nothing';
  const text = deeds.length === 0 ? 'crashes' : `crashes; in its last step, it has ${deeds.join(' and ')}${unsaved}`;
  return { event, atMs, node, text };
}
