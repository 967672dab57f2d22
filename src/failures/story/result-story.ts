import { groupsOf, uniqueBy } from '../../base/group-by.ts';
import { showTimes } from '../../base/show-number.ts';
import type { NamedCall, SuspectResult } from '../../testkit/lab-test/observations/calls.ts';
import { isSameText } from '../../testkit/lab-test/observations/queries.ts';
import { isFirstBoot, type RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedMessage } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { KeyEvent } from '../obligations/key-event.ts';
import { keyEventOf } from '../obligations/key-event.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { nameOf, showCall } from '../record/describe-step.ts';
import { type Operation, operationsOf } from '../record/operations.ts';
import { groupName } from '../record/requests.ts';
import type { Row } from '../record/row.ts';
import { shorten } from '../record/shorten.ts';
import { type ItemChange, storedChanges } from './item-holdings.ts';
import { latestChanges, occasionOf, stateChangeRow } from './state-story.ts';
import { leavesOf, type Story } from './story.ts';

const RESULT_CHARS = 100;
const REPEATS_MAX = 3;
/** So many of an item's changes say more than a repeated request. */
const CHANGES_FIRST = 3;
/** A history moves times that coincide by some microseconds. */
const DRIFT_MS = 1;

/** What is proved of a result. Of two that differ, or of those in a cycle, no single one need be the wrong one. */
const FLAWS = {
  wrong: { title: 'before the wrong result', text: (result, call) => `gets the wrong result ${result} from ${call}` },
  early: { title: 'before the early return', text: (_, call) => `returns from ${call}, which had to wait` },
  diverged: {
    title: 'before the final reads',
    text: (result, call) => `gets ${result} from ${call}, unlike another clerk`,
  },
  anomalous: {
    title: 'of the anomaly',
    text: (result, call) => `gets ${result} from ${call}, which completes the anomaly`,
  },
} satisfies Record<string, { title: string; text(result: string, call: string): string }>;

type Flaw = keyof typeof FLAWS;

/** An item as JSON, which is empty if the result has no wrong one, and its changes on the servers. */
interface Stored {
  item: string;
  changes: readonly ItemChange[];
}

/** The operations that a wrong result concerns, and what the servers have done with the item that it repeats or lacks. */
export function resultStory(
  run: RecordedRun,
  code: ParsedCode | undefined,
  seen: SuspectResult,
  answer: KeyEvent | undefined,
  flaw: Flaw,
): Story | undefined {
  const read = operationAt(run, seen);
  if (read?.end === undefined) return undefined;
  const until = read.end;
  const earlier = seen.earlier.flatMap((each) => operationAt(run, each) ?? []);
  const from = Math.min(...[read, ...earlier].map(({ call }) => call));
  const { item = '', times = 0, rightTimes = 0 } = seen.miscount ?? {};
  const changes =
    code && item !== '' ? storedChanges(run, code, { item, from, until, result: run.value(read.value) }) : [];
  const rowOf = (change: ItemChange) => changeRow(run, change, item);
  const isWrongWay = ({ before, after }: ItemChange) =>
    times > rightTimes ? after > before && before > 0 : after < before;
  // A server that restarts without its data may get it back from another one.
  const turn = changes.find((each) => isWrongWay(each) && each.step.told !== 'boot') ?? changes.findLast(isWrongWay);
  const requests = requestsAbout(run, earlier, { item, changes, until });
  const ignored =
    code && times < rightTimes && turn === undefined ? ignoredRow(run, requests, changes, item) : undefined;
  const origin = turn ? rowOf(turn) : (ignored ?? answerRow(run, read, answer, { item, changes }));
  const others = changes.filter((each) => each !== turn).map(rowOf);
  // Where no server has stored the item, the states tell what the servers have done instead.
  const steps =
    changes.length > 0
      ? []
      : latestChanges(run, (step) => step.event > from && step.event < read.call && !isFirstBoot(step));
  const states = steps.slice(0, CHANGES_FIRST).map((step) => stateChangeRow(run, code, step));
  const last = endRow(run, read, until, flaw);
  const calls = earlier.map((each) => callRow(run, each));
  const rows = [
    last,
    ...(origin ? [origin] : []),
    ...calls.toReversed(),
    ...others.slice(0, CHANGES_FIRST),
    ...repeatRows(requests, earlier),
    ...others,
    ...states,
  ];
  return {
    title: item === '' ? `The operations ${FLAWS[flaw].title}` : `The history of ${item}`,
    rows: uniqueBy([...rows, callRow(run, read, false)], ({ event }) => event),
    keyEvents: [
      ...calls.slice(-1).map((row) => keyEventOf(row, 'before')),
      ...(origin ? [{ ...keyEventOf(origin, 'before'), isCause: true } as const] : []),
      keyEventOf(last, 'consequence'),
    ].sort((a, b) => a.event - b.event),
    quoted: [...(origin ? [origin] : []), ...states.slice(0, 1).filter(({ event }) => event !== origin?.event)],
    holdsUnderAnyFaults: true,
  };
}

function operationAt(
  run: RecordedRun,
  { node, method, args, atMs }: NamedCall & { atMs: number },
): Operation | undefined {
  const own = operationsOf(run).get(run.record.nodes.findIndex(({ name }) => name === node)) ?? [];
  const alike = own.filter((each) => each.method === method && isSameText(run.record.texts[each.args] ?? '', args));
  const distance = ({ call }: Operation) => (run.step(call)?.atMs ?? 0) - atMs;
  // A paused clerk takes its call later.
  return alike.find((each) => distance(each) > -DRIFT_MS);
}

function callRow(run: RecordedRun, { node, method, args, call, end, value }: Operation, tellsEnd = true): Row {
  const result = run.value(value) === null ? '' : ` ${shorten(run.value(value))}`;
  const ending = end === undefined ? ', which does not return' : `, which returns${result} in #${end}`;
  return { event: call, node, text: `calls ${showCall(method, run.value(args))}${tellsEnd ? ending : ''}` };
}

function endRow(run: RecordedRun, { node, method, args, value }: Operation, event: number, flaw: Flaw): Row {
  const result = shorten(run.value(value), RESULT_CHARS);
  return { event, node, text: FLAWS[flaw].text(result, showCall(method, run.value(args))) };
}

/** The answer that has ended the wrong read. */
function answerRow(
  run: RecordedRun,
  read: Operation,
  answer: KeyEvent | undefined,
  { item, changes }: Stored,
): Row | undefined {
  const step = run.step(answer?.event);
  if (step === undefined || step.node === read.node) return undefined;
  const [some] = changes;
  const isOfKind = some !== undefined && groupName(run, some.step.node) === groupName(run, step.node);
  const lacks = isOfKind && changes.every((each) => each.step.node !== step.node);
  const text = `answers the ${read.method} of ${run.name(read.node)}${lacks ? `; its ${some.variable} has not got ${item}` : ''}`;
  return { event: step.event, node: step.node, text };
}

/** The requests in which the clerks have sent these operations, and those that bring the item to the kind of server that stores it. */
function requestsAbout(
  run: RecordedRun,
  operations: readonly Operation[],
  { item, changes, until }: Stored & { until: number },
): RecordedMessage[] {
  const from = Math.min(...operations.map(({ call }) => call));
  const stores = new Set(changes.map(({ step }) => groupName(run, step.node)));
  const text = item.replace(/^"|"$/g, '');
  return run.record.messages.filter((message) => {
    const { arrived = Number.NaN, to } = message;
    if (!(arrived >= from && arrived <= until)) return false;
    const leaves = leavesOf(run.value(message.args));
    const own = senderOf(message, operations);
    if (own) return leavesOf(run.value(own.args)).some((leaf) => leaves.includes(leaf));
    const hasItem = (leaf: string) => leaf === item || (text !== item && leaf.startsWith('"') && leaf.includes(text));
    return (stores.size === 0 || stores.has(groupName(run, to))) && leaves.some(hasItem);
  });
}

function changeRow(run: RecordedRun, { step, variable, before, after, site }: ItemChange, item: string): Row {
  const often = before === 0 && after === 1 ? '' : ` ${showTimes(after)}`;
  const holding = after === 0 ? `no longer has ${item}` : `now has ${item}${often}`;
  return { event: step.event, node: step.node, text: `${occasionOf(run, step)}: ${variable} ${holding}`, site };
}

/** The last request with the item for a server that never stores it, although others of its kind do, or none does. */
function ignoredRow(
  run: RecordedRun,
  requests: readonly RecordedMessage[],
  changes: readonly ItemChange[],
  item: string,
): Row | undefined {
  const storing = changes.flatMap(({ step }) => run.messageOf(step) ?? []);
  const isLikeStoring = ({ to, method }: RecordedMessage) =>
    storing.some((each) => each.method === method && groupName(run, each.to) === groupName(run, to));
  const ignored = requests.findLast(
    (request) =>
      (changes.length === 0 || isLikeStoring(request)) && changes.every(({ step }) => step.node !== request.to),
  );
  const step = run.step(ignored?.arrived);
  // A step that changes a variable may store the item in a form of its own.
  if (step === undefined || (changes.length === 0 && step.changes?.length)) return undefined;
  const outcome = changes[0] ? `${changes[0].variable} never has ${item}` : 'changes no variable';
  return { event: step.event, node: step.node, text: `${occasionOf(run, step)}, but ${outcome}` };
}

/** The operation of a clerk in which it has sent a request. */
function senderOf({ from, sent }: RecordedMessage, operations: readonly Operation[]): Operation | undefined {
  return operations.find(({ node, call, end = sent }) => node === from && sent >= call && sent <= end);
}

/** The second arrival of each request that has reached a server several times. Two operations may send equal requests. */
function repeatRows(requests: readonly RecordedMessage[], operations: readonly Operation[]): Row[] {
  const byArrival = requests.toSorted((a, b) => (a.arrived ?? 0) - (b.arrived ?? 0));
  const rows = groupsOf(
    byArrival,
    (each) => `${each.to} ${each.method} ${each.args} ${senderOf(each, operations)?.call}`,
  ).flatMap((alike) => {
    const [first, second] = alike;
    if (second?.arrived === undefined) return [];
    const more = alike.length > 2 ? `, and ${showTimes(alike.length - 2)} more` : '';
    return {
      event: second.arrived,
      node: second.to,
      text: `gets the ${nameOf(second)} of #${first.arrived} again${more}`,
    };
  });
  return rows.slice(0, REPEATS_MAX);
}
