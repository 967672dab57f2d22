import { uniqueBy } from '../../base/group-by.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { shapeOf } from '../own-code/variable.ts';
import { hasAllChanges } from '../record/completeness.ts';
import { type Attempts, attemptsOf, groupName, type Request } from '../record/requests.ts';
import { endOfText, pathsOfClerk, pathsOfKey, stringsIn, type Write, writesOf } from '../trail/find-variables.ts';
import { type Holding, holdingsOf } from '../trail/holdings.ts';
import type { Trail } from '../trail/trail.ts';
import { type Carrier, carrierOf } from './carrier.ts';
import { type Execution, executionsOf, isStoredTwice } from './executions.ts';
import { type GroupChange, groupChangesOf } from './group-changes.ts';
import { emptyTransferAfter, isOverwrite, unreadValue } from './missing-value.ts';

export interface KeyChange extends GroupChange {
  /** The write whose text it stores. Texts need not be unique, so this only chooses what is shown. */
  write?: Write | undefined;
  carrier?: Carrier | undefined;
}

/** What has become of a key before an operation returned a wrong result. */
export interface KeyStory {
  key: string;
  operation: Attempts;
  /** The write that the result lacks or has twice. */
  write: Write | undefined;
  /** True if the servers' variables show that it was executed twice. */
  isTwice: boolean;
  executions: readonly Execution[];
  ofKey: readonly KeyChange[];
  /** The changes of what the servers remember of that write's clerk. */
  ofClerk: readonly GroupChange[];
  /** Those of the key's changes that store the write. */
  stores: readonly KeyChange[];
  /** The change after which the write is missing, or the last move or restore of the key before it is stored again. */
  turn?: KeyChange | undefined;
  /** The change of the clerk's entry after which the write is skipped, or is stored again. */
  remembered: GroupChange | undefined;
  /** A transfer of the key's shard without its value, and the change by which the sender had got that value. */
  leftBehind?: { transfer: Carrier; held: KeyChange };
  /** The value that the answering server has, although the get returns another. */
  unread?: Holding;
}

/** So many other keys are looked for, to see whether the record shows a store's values at all. */
const OTHER_KEYS_MAX = 3;

/** Undefined unless an operation on a key has returned, and the servers' variables show that key. */
export function keyStoryOf(trail: Trail, code: ParsedCode): KeyStory | undefined {
  const { run, key, operation, answer, question } = trail;
  const end = answer?.replied ?? operation?.end;
  if (question.kind !== 'wrong-value' || key === undefined || operation?.end === undefined || end === undefined)
    return undefined;
  const groupOf = (node: number) => groupName(run, node);
  const untilEnd = (holdings: Trail['holdings']) => holdings.filter(({ step }) => step.event <= end);
  const writes = writesOf(run, key);
  const ofKey = withOrigins(trail, groupChangesOf(untilEnd(trail.holdings), groupOf, answer?.to), writes);
  // A put that is executed again looks like a stale read, or like the loss of the writes since.
  const result = JSON.stringify(run.value(operation.value));
  const isShown = (each: Write) => each.call === operation.call || result.includes(endOfText(each.text));
  const named = namedWrite(trail, operation, writes);
  const twice = [named ?? [], writes].flat().find((each) => isShown(each) && isStoredTwice(each, writes, ofKey));
  const write = twice ?? named;
  const ofClerk = groupChangesOf(untilEnd(holdingsOf(run, code, pathsOfClerk(run, code, write ?? operation))), groupOf);
  if (ofKey.length + ofClerk.length === 0 && write === undefined) return undefined;
  const stores = ofKey.filter((each) => write !== undefined && each.write === write);
  const [first, again] = stores;
  // Every story but that of a second store rests on the absence of a change.
  if (!again && !(hasAllChanges(run, end) && showsValues(trail, code))) return undefined;
  const acknowledged = write?.requests.findLast(({ returned }) => returned !== undefined);
  const { node = -1, event = 0 } = (first ? again?.step : run.step(acknowledged?.replied)) ?? {};
  const isThere = ({ step }: GroupChange) =>
    groupOf(step.node) === groupOf(node) && step.event < event + Number(!again);
  const moves = again && ofKey.slice(ofKey.indexOf(first!), ofKey.indexOf(again)).filter((each) => !each.write);
  const fate = moves
    ? { turn: moves.findLast(({ step, value }) => value !== undefined && groupOf(step.node) === groupOf(node)) }
    : first && fateOf(trail, ofKey, first);
  // An entry that has come with a shard was made in another group.
  const made = uniqueBy(ofClerk, ({ path, whole }) => `${shapeOf(path)} ${whole}`).find(
    ({ step, whole }) => !first && whole !== undefined && step.event > (write?.call ?? 0) && step.event <= event,
  );
  const executions = write ? executionsOf(trail, write, stores) : [];
  const remembered = made ?? ofClerk.findLast(isThere);
  return {
    key,
    operation,
    write,
    isTwice: twice !== undefined,
    executions,
    ofKey,
    ofClerk,
    stores,
    ...fate,
    remembered,
  };
}

/** A key without a variable was never stored only if the values of other keys can be found. */
function showsValues({ run, key, holdings }: Trail, code: ParsedCode): boolean {
  const hasText = (all: Trail['holdings']) => all.some(({ value }) => stringsIn(value).length > 0);
  if (hasText(holdings)) return true;
  const keys = attemptsOf(run).flatMap(({ args }) => {
    const [other, text] = [run.value(args)].flat();
    return typeof other === 'string' && other !== key && text ? other : [];
  });
  const others = [...new Set(keys)].slice(0, OTHER_KEYS_MAX);
  return others.some((other) => hasText(holdingsOf(run, code, pathsOfKey(run, code, other))));
}

/** The write that the checker names. If it names only gets, it is one that the result has twice, or the first that it lacks. */
export function namedWrite({ run, question }: Trail, operation: Attempts, writes: readonly Write[]): Write | undefined {
  const returned = run.value(operation.value);
  const timesIn = ({ text }: Write) => (text === '' ? 1 : String(returned).split(text).length - 1);
  const own = writes.find(({ call }) => call === operation.call);
  const named = writes.filter((each) => each !== own && question.evidence.some(({ event }) => event === each.end));
  if (own?.method === 'put') return own;
  const isUnique = (write: Write) => writes.every((other) => other === write || !other.text.includes(write.text));
  const done = writes.filter(({ end }) => end !== undefined && end < operation.call);
  // A versioned get may have the right text with a wrong version.
  if (typeof returned === 'object' && returned !== null)
    return done.findLast(({ value }) => run.value(value) === 'OK') ?? named.at(-1);
  const current = done.slice(
    Math.max(
      0,
      done.findLastIndex(({ method }) => method === 'put'),
    ),
  );
  return (
    named.findLast((each) => timesIn(each) !== 1) ??
    writes.find((each) => timesIn(each) > 1 && isUnique(each)) ??
    named.at(-1) ??
    current.find((each) => timesIn(each) === 0)
  );
}

/** Tells the changes that execute a write from those that copy a value. A text first appears at a statement that executes writes. */
function withOrigins({ run, key }: Trail, changes: readonly GroupChange[], writes: readonly Write[]): KeyChange[] {
  const ends = writes.map(({ text }) => endOfText(text));
  const shown = changes.map((change) => {
    const texts = stringsIn(change.value);
    const fits = (end = '') => texts.some((text) => (end === '' ? text === '' : text.endsWith(end)));
    return { change, write: writes.findLast(({ call }, at) => call <= change.step.event && fits(ends[at])) };
  });
  const firsts = uniqueBy(shown, ({ write }) => write?.text).filter(({ write }) => write !== undefined);
  const sites = new Set(firsts.map(({ change }) => change.site));
  const clerks = new Set(
    attemptsOf(run).flatMap(({ node, args }) => ([run.value(args)].flat()[0] === key ? node : [])),
  );
  const isOfClerk = (request: Request) => clerks.has(request.from) || request.key !== undefined;
  return shown.map(({ change, write }, at): KeyChange => {
    const isOwn = ({ step }: GroupChange) => groupName(run, step.node) === groupName(run, change.step.node);
    const source = changes.findLast((each, place) => place < at && each.whole === change.whole && !isOwn(each));
    if (sites.has(change.site) && write && !(source && change.old === undefined)) return { ...change, write };
    if (change.isRestore || stringsIn(change.old)[0] === stringsIn(change.value)[0]) return change;
    // A value that was last seen in another of the group's own variables needs no message.
    const previous = changes.findLast(({ step, whole }) => step.event < change.step.event && whole === change.whole);
    if (previous && isOwn(previous) && previous.path.join('') !== change.path.join('')) return change;
    return { ...change, carrier: carrierOf(run, change, { since: source?.step.event ?? 0, isOfClerk }) };
  });
}

/** What has become of a write that was stored once. */
function fateOf(
  trail: Trail,
  changes: readonly KeyChange[],
  store: KeyChange,
): Pick<KeyStory, 'turn' | 'leftBehind' | 'unread'> {
  const { run, answer } = trail;
  const current = changes.slice(changes.indexOf(store));
  const loss = lossAfter(changes, store);
  const unread = loss ? undefined : unreadValue(trail, current);
  if (unread) return { unread };
  const held =
    current.findLast(({ value, path }) => value !== undefined && shapeOf(path) === shapeOf(store.path)) ?? store;
  const transfer = emptyTransferAfter(trail, held);
  if (transfer && (loss === undefined || loss.step.event > transfer.left)) return { leftBehind: { transfer, held } };
  const last = changes.findLast(({ step }) => groupName(run, step.node) === groupName(run, answer?.to ?? step.node));
  return { turn: loss ?? (last?.write ? undefined : last) };
}

/** The first later change that goes back to a time before a store, overwrites its value, or removes that for good. */
function lossAfter(changes: readonly KeyChange[], store: KeyChange): KeyChange | undefined {
  const place = changes.indexOf(store);
  const later = changes.slice(place + 1).filter(({ value, old }) => stringsIn(value ?? old).length > 0);
  const written = new Set([store, ...later.filter(({ write }) => write)].map(({ whole }) => whole));
  const isRepeated = ({ write }: KeyChange) => changes.slice(0, place).some((each) => each.write === write);
  const goesBack = (each: KeyChange) =>
    each.write ? isRepeated(each) : each.whole !== undefined && !written.has(each.whole);
  // A value that has been handed over is rightly removed.
  const isLastCopy = (removal: KeyChange) =>
    removal.whole === undefined && !later.some((each) => !each.write && each.whole === JSON.stringify(removal.old));
  return later.find((each) => goesBack(each) || isOverwrite(each) || isLastCopy(each));
}
