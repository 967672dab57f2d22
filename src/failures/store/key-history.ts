import { cutMiddle } from '../../base/cut-middle.ts';
import { uniqueBy } from '../../base/group-by.ts';
import { remembered as remember } from '../../base/remembered.ts';
import { shortenPair } from '../../base/shorten-pair.ts';
import { areEqual, showPath, showValue, type Value } from '../../harness/nodes/variables/value.ts';
import { readJson } from '../../testkit/lab-test/observed-run/read-json.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import type { Path } from '../own-code/variable.ts';
import { nameOf, shorten, showCall, showOperation } from '../record/describe-step.ts';
import { idsIn, showIds } from '../record/request-ids.ts';
import type { Attempts } from '../record/requests.ts';
import { type Row, rowAt, timeOf } from '../record/row.ts';
import { stringsIn, type Write } from '../trail/find-variables.ts';
import type { History } from '../trail/history.ts';
import { copiesOf, type Trail } from '../trail/trail.ts';
import type { Carrier } from './carrier.ts';
import { type Entry, isPlainWrite } from './entries.ts';
import { type KeyChange, keyChangesOf } from './key-changes.ts';
import type { KeyStory } from './key-story.ts';
import { linkOf } from './link-of.ts';
import { rowsOfLink } from './link-rows.ts';
import { groupLabel } from './shard-groups.ts';

const END_CHARS = 10;
const STRING_CHARS = 21;
const PAIR_CHARS = 25;
const ID_CHARS = 13;
const VALUE_CHARS = 34;
const MESSAGE_CHARS = 64;
/** Without a write to follow, the short history has so many of the last changes. */
const LAST_CHANGES = 3;
/** A clerk that gets no reply may put its request into the log again and again. */
const ENTRIES_MAX = 3;

/** The changes of a key and of its clerk's entry, with the two operations that conflict and each copy of the last one. */
export function keyHistoryOf(trail: Trail, code: ParsedCode, story: KeyStory): History {
  const { run } = trail;
  const { key, operation, write, ofKey, ofClerk, stores, turn, remembered, leftBehind } = story;
  const link = linkOf(trail);
  const executed = write ? keyChangesOf(trail).log.executedIn(write, stores) : [];
  const isPaired = stores.length > 0 && executed.every(Boolean);
  const [first, again] = stores;
  const isBeside = ({ step }: KeyChange) => again !== undefined && [first?.step, again.step].includes(step);
  const next = first ? undefined : ofKey.find(({ step }) => step.event > (write?.end ?? Number.NaN));
  const since = first ? ofKey.slice(ofKey.indexOf(first)) : ofKey;
  const last = again || turn || next || leftBehind || link ? [] : since.slice(-LAST_CHANGES);
  // A move that repeats an earlier one is told with that one.
  const twin = ofKey.findLast((each) => each !== turn && each.carrier && each.carrier.left === turn?.carrier?.left);
  // The row of a second store has the old value of the clerk's entry.
  const isNews =
    !first || (remembered?.step.event ?? 0) > first.step.event || !ofClerk.some(({ step }) => step === again?.step);
  const short = new Set([
    first,
    again,
    turn,
    twin,
    isNews && !leftBehind && link?.kind !== 'other-entry' && link?.kind !== 'too-early' ? remembered : undefined,
    next,
    leftBehind?.held,
    leftBehind && ofKey.find(({ step }) => step.event > leftBehind.transfer.left),
    link?.kind === 'after-handover' && 'step' in link.handover ? link.handover : undefined,
    ...last,
    ...ofClerk.filter(isBeside),
  ]);
  const paths = [...new Set([...ofKey, ...ofClerk].map(({ path }) => path))];
  const labelOf = remember((path: Path) => shortPath(path, paths));
  const changes = [...ofKey, ...ofClerk].map((change): Row => {
    const statement = code.statementAt(change.site);
    const entry = executed[stores.indexOf(change)];
    const [node = 0, ...laterNodes] = new Set(change.replicas.map(({ step }) => step.node));
    const text = describeChange(run, change, labelOf(change.path));
    return {
      event: change.step.event,
      node,
      laterNodes,
      text: isPaired && entry && write ? `${describeEntry(run, entry, write)}: ${text}` : text,
      place: statement && { file: statement.file, line: statement.line },
      hasVerb: change.isRestore || Boolean(isPaired && entry),
      site: change.site,
      isLoss: change === turn && !again,
      ...(short.has(change) && { isInShort: true }),
    };
  });
  const ends = [...(write && write.call !== operation.call ? [write] : []), operation].flatMap((each) => {
    // The rows of a second store leave no room for the result.
    const isInShort = each === operation ? !again : first === undefined;
    return each.end === undefined ? [] : { event: each.end, node: each.node, text: describeEnd(run, each), isInShort };
  });
  const messages = [
    ...(write && !isPaired ? rowsOfEntries(trail, write) : []),
    ...(link ? rowsOfLink(run, link) : []),
    ...(leftBehind ? [rowOfTransfer(run, leftBehind.transfer)] : []),
  ];
  return {
    subject: `key ${shorten(key)}`,
    rows: [...messages, ...changes, ...copiesOf(run, operation), ...ends].sort((a, b) => a.event - b.event),
  };
}

/** The entries of a write, each where it is first applied. */
export function rowsOfEntries(trail: Trail, write: Write): Row[] {
  const { run } = trail;
  const own = keyChangesOf(trail).log.committedFor(write);
  return own
    .filter(({ command }) => isPlainWrite(run.value(command), write.text))
    .slice(0, ENTRIES_MAX)
    .map((entry) => ({ ...rowAt(run, entry.step.event, describeEntry(run, entry, write)), isInShort: true }));
}

/** `applies append("x") at index 7, with clientId 5 and seq 3` */
function describeEntry(run: RecordedRun, { index, command }: Entry, { method, text }: Write): string {
  // A command may have the fields of all kinds of requests, and fill those of only one.
  const all = idsIn(run.spelled(command)).filter(({ value }) => value !== text);
  const filled = all.filter(
    ({ name, value }) => value !== '0' || !all.some((each) => each.name === name && each.value !== '0'),
  );
  const ids = showIds(uniqueBy(filled, (id) => showIds([id]))).replaceAll(/\S{21,}/g, (id) => cutMiddle(id, ID_CHARS));
  return `applies ${showCall(run.method(method), [text])} at index ${index}${ids && `, with ${ids}`}`;
}

function rowOfTransfer(run: RecordedRun, { request, isReply, from, left }: Carrier): Row {
  const [args, reply] = [request.args, request.value].map((text) => shorten(run.value(text), MESSAGE_CHARS));
  const text = isReply
    ? `answers ${request.name} ${args} from ${groupLabel(run, request.from)} without that value: ${reply}`
    : `sends ${request.name} to ${groupLabel(run, request.to)} without that value: ${args}`;
  return { event: left, node: from, text, isLoss: true, isInShort: true };
}

export function describeEnd(run: RecordedRun, operation: Attempts): string {
  const result = run.value(operation.value);
  const call = showOperation(run, operation);
  return result === null ? `returns from ${call}` : `gets ${shorten(result, 44)} from ${call}`;
}

export function describeChange(
  run: RecordedRun,
  { step, old, value, isRestore, carrier }: KeyChange,
  name: string,
): string {
  const change = `${name} ${showEnds(old, value).join(' → ')}`;
  if (isRestore) return `${step.isRestart ? 'restarts' : 'gets a snapshot'}: ${change}`;
  if (carrier === undefined) return change;
  const { request, isReply, from, left } = carrier;
  const sender = groupLabel(run, from);
  return `${change}, ${typeof value === 'string' ? 'as' : 'a text'} sent by ${sender} at ${timeOf(run, left)} in ${isReply ? 'its reply to ' : ''}${nameOf(request)}`;
}

/** A variable from the last field on that tells it from the others. A long id keeps its beginning, and a number after it. */
export function shortPath(path: Path, all: readonly Path[]): string {
  const cut = (segment: string) => segment.replace(/^(\[("?)(?!").{4}).{9,}?([\W_]\d{1,6})?\2\]$/s, '$1…$3$2]');
  const endOf = (whole: Path, length: number) => showPath(whole.slice(-length).map(cut));
  const others = all.filter((other) => other.join('') !== path.join(''));
  const isClear = (length: number) => others.every((other) => endOf(other, length) !== endOf(path, length));
  const start = path.slice(0, -1).findLastIndex((segment, at) => segment.startsWith('.') && isClear(path.length - at));
  return start < 0 ? showPath(path) : endOf(path, path.length - start);
}

/** Two values in few characters. Of a long string, the record has only both ends and the length. */
export function showEnds(old: Value | undefined, value: Value | undefined): string[] {
  const [before, after] = [old, value].map(wholeString);
  if (before !== undefined && after !== undefined)
    return shortenPair(JSON.stringify(before), JSON.stringify(after), PAIR_CHARS);
  const show = (each: Value | undefined): string => {
    if (typeof each !== 'string') return each === undefined ? 'none' : showValue(withEnds(each), VALUE_CHARS);
    const [text = ''] = stringsIn(each);
    const length = / \(length \d+\)$/.exec(each)?.[0] ?? ` (length ${wholeString(each)?.length})`;
    return text.length > STRING_CHARS ? `"…${text.slice(-END_CHARS)}"${length}` : each;
  };
  const withEnds = (whole: Exclude<Value, string>): Value => {
    const other = whole === old ? value : old;
    const items = whole.items.map(show);
    if (whole.kind !== 'struct') return { ...whole, items };
    const isShown = (_: unknown, at: number) =>
      !areEqual(whole.items[at], typeof other === 'object' ? other.items[other.keys.indexOf(whole.keys[at]!)] : '""');
    return { ...whole, keys: whole.keys.filter(isShown), items: items.filter(isShown) };
  };
  return [old, value].map(show);
}

function wholeString(value: Value | undefined): string | undefined {
  const read = typeof value === 'string' && /^".*"$/s.test(value) ? readJson(value) : undefined;
  return typeof read === 'string' ? read : undefined;
}
