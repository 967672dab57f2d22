import { basename } from 'node:path';
import { groupsOf } from '../../base/group-by.ts';
import { showNumber } from '../../base/show-number.ts';
import { shownLine } from '../../base/shown-text.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RunRecord } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { FactTable } from '../../testkit/lab-test/root-cause.ts';
import { faultsText } from '../explain/key-rows.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { nameOf } from '../record/describe-step.ts';
import type { Story } from './story.ts';

const STEPS_MAX = 8;
const CRASHES_MAX = 3;
const OTHER_FAULTS_MAX = 2;
const ROW_CHARS_MAX = 300;
/** The crashes themselves have rows. */
const OF_CRASHES = ['crash', 'restart', 'crash-point'];
/** With fewer faults, a smaller run would tell little more. */
const SHRINKABLE_FAULTS_MIN = 3;

interface Row {
  /** Faults lie between two events. */
  moment: number;
  atMs: number;
  who: string;
  text: string;
}

/** The most telling rows of a story, and the crashes and other faults between them, in the order of time. */
export function storyTable(run: RecordedRun, code: ParsedCode | undefined, story: Story): Omit<FactTable, 'position'> {
  const steps = story.rows.slice(0, STEPS_MAX).map(({ event, node, text, site = -1 }): Row => {
    const statement = code?.statementAt(site);
    const place = statement ? ` [${basename(statement.file)}:${statement.line}]` : '';
    return { moment: event, atMs: run.step(event)?.atMs ?? 0, who: run.name(node), text: text + place };
  });
  const from = Math.min(...steps.map(({ moment }) => moment));
  const until = Math.max(...steps.map(({ moment }) => moment));
  const origin = story.keyEvents.find(({ isCause }) => isCause)?.event ?? until;
  // The fault behind a story may have struck before its first row, so the last ones before it count, too.
  const nearest = (rows: readonly Row[], most: number, mostBefore: number) => {
    const past = rows.filter(({ moment }) => moment < until);
    const told = past.slice(Math.max(0, past.findLastIndex(({ moment }) => moment < from) + 1 - mostBefore));
    const before = told.filter(({ moment }) => moment < origin).reverse();
    return [...before, ...told.filter(({ moment }) => moment > origin)].slice(0, most);
  };
  const stops = groupsOf(run.record.stops, ({ atMs }) => atMs).map((same) => crashRow(run, same));
  const faults = run.record.faults.filter(({ kind, isRepair }) => !isRepair && !OF_CRASHES.includes(kind));
  const faultRows = groupsOf(faults, ({ event }) => event).map((same): Row => {
    return { moment: same[0].event + 0.5, atMs: same[0].atMs, who: 'faults', text: faultsText(run, same) };
  });
  const all = [
    ...steps,
    ...nearest(stops, CRASHES_MAX, 1),
    ...nearest(faultRows, OTHER_FAULTS_MAX, OTHER_FAULTS_MAX),
  ].sort((a, b) => a.moment - b.moment);
  const times = all.map(({ atMs }) => `${showNumber(Math.round(atMs))} ms`);
  const width = Math.max(...times.map(({ length }) => length));
  const rows = all.map(({ moment, who, text }, at) => ({
    event: Math.floor(moment),
    who: `${times[at]?.padStart(width)} ${who}`,
    text: shownLine(text, ROW_CHARS_MAX),
  }));
  const injected = run.record.faults.filter(({ event, isRepair }) => event < until && !isRepair);
  const mayShrink = story.holdsUnderAnyFaults && injected.length >= SHRINKABLE_FAULTS_MIN;
  return { title: shownLine(story.title), rows, isStory: true, ...(mayShrink && { mayShrink }) };
}

function crashRow(run: RecordedRun, stops: readonly [RunRecord['stops'][number], ...RunRecord['stops']]): Row {
  const [{ event, atMs, node }] = stops;
  const moment = event + 0.5;
  const crashed = new Set(stops.map((each) => run.name(each.node)));
  if (crashed.size > 1) return { moment, atMs, who: 'faults', text: `crash ${[...crashed].join(', ')}` };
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
  return { moment, atMs, who: run.name(node), text };
}
