import { uniqueBy } from '../../base/group-by.ts';
import { contentOf } from '../../harness/nodes/variables/value.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { shapeOf } from '../own-code/variable.ts';
import { type Attempts, groupName } from '../record/requests.ts';
import { pathsOfClerk, stringsIn, type Write } from '../trail/find-variables.ts';
import { type Holding, holdingsOf } from '../trail/holdings.ts';
import type { Trail } from '../trail/trail.ts';
import type { Carrier } from './carrier.ts';
import { type GroupChange, groupChangesOf } from './group-changes.ts';
import { type KeyChange, keyChangesOf } from './key-changes.ts';
import { linkOf } from './link-of.ts';
import { emptyTransferAfter, isOverwrite, unreadValue } from './missing-value.ts';

/** What has become of a key before an operation returned a wrong result. */
export interface KeyStory {
  key: string;
  operation: Attempts;
  /** The write that the result lacks or has twice. */
  write: Write | undefined;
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

/** Undefined unless an operation on a key has returned, and the servers' variables show that key. */
export function keyStoryOf(trail: Trail, code: ParsedCode): KeyStory | undefined {
  const { run, key, operation, answer, question } = trail;
  const end = answer?.replied ?? operation?.end;
  if (question.kind !== 'wrong-value' || key === undefined || operation?.end === undefined || end === undefined)
    return undefined;
  const groupOf = (node: number) => groupName(run, node);
  const { ofKey, isWhole } = keyChangesOf(trail);
  const link = linkOf(trail);
  const write = writeBehind(trail, operation);
  const noted = holdingsOf(run, code, pathsOfClerk(run, code, write ?? operation));
  const ofClerk = groupChangesOf(
    noted.filter(({ step }) => step.event <= end),
    groupOf,
  );
  if (ofKey.length + ofClerk.length === 0 && write === undefined) return undefined;
  // Another clerk may have written the same text.
  const isExecuted = link === undefined || 'store' in link || link.kind === 'twice' || link.kind === 'too-early';
  const stores = ofKey.filter((each) => isExecuted && write !== undefined && each.write === write);
  const [first, again] = stores;
  // Every story but that of a second store rests on the absence of a change.
  if (!again && !isWhole) return undefined;
  const acknowledged = write?.requests.findLast(({ returned }) => returned !== undefined);
  const { node = -1, event = 0 } = (first ? again?.step : run.step(acknowledged?.replied)) ?? {};
  const isThere = ({ step }: GroupChange) =>
    groupOf(step.node) === groupOf(node) && step.event < event + Number(!again);
  const moves = again && ofKey.slice(ofKey.indexOf(first!), ofKey.indexOf(again)).filter((each) => !each.write);
  const fate = moves
    ? { turn: moves.findLast(({ step, value }) => value !== undefined && groupOf(step.node) === groupOf(node)) }
    : link?.kind === 'after-handover' || link?.kind === 'before-arrival'
      ? { turn: link.arrival }
      : first && fateOf(trail, ofKey, first);
  // An entry that has come with a shard was made in another group.
  const made = uniqueBy(ofClerk, ({ path, whole }) => `${shapeOf(path)} ${whole}`).find(
    ({ step, whole }) => !first && whole !== undefined && step.event > (write?.call ?? 0) && step.event <= event,
  );
  const remembered = made ?? ofClerk.findLast(isThere);
  return { key, operation, write, ofKey, ofClerk, stores, ...fate, remembered };
}

/** The write whose life shows what has gone wrong. If no link is broken, a value has been lost after its write. */
export function writeBehind(trail: Trail, operation: Attempts): Write | undefined {
  const { writes, repeated } = keyChangesOf(trail);
  return linkOf(trail)?.write ?? repeated?.write ?? missedWrite(trail, operation, writes);
}

/** The write that the checker names. If it names only gets, it is one that the result has twice, or the first that it lacks. */
function missedWrite({ run, question }: Trail, operation: Attempts, writes: readonly Write[]): Write | undefined {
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
  const isLastCopy = ({ whole, old }: KeyChange) =>
    whole === undefined &&
    written.has(old && contentOf(old)) &&
    !later.some((each) => !each.write && stringsIn(each.value)[0] === stringsIn(old)[0]);
  return later.find((each) => goesBack(each) || isOverwrite(each) || isLastCopy(each));
}
