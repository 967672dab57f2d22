import { uniqueBy } from '../../base/group-by.ts';
import { areEqual } from '../../harness/nodes/variables/value.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { hasAllChanges } from '../record/completeness.ts';
import { attemptsOf, groupName } from '../record/requests.ts';
import { endOfText, pathsOfKey, stringsIn, type Write, writesOf } from '../trail/find-variables.ts';
import { holdingsOf } from '../trail/holdings.ts';
import type { Trail } from '../trail/trail.ts';
import { type Carrier, carrierOf, isOfClerkIn } from './carrier.ts';
import { KeyLog } from './entries.ts';
import { type GroupChange, groupChangesOf } from './group-changes.ts';

export interface KeyChange extends GroupChange {
  /** The write whose text it stores. Texts need not be unique, so this only chooses what is shown. */
  write?: Write | undefined;
  carrier?: Carrier | undefined;
}

/** The writes of the key that has failed, with their entries and their changes up to the wrong result. */
export interface KeyChanges {
  writes: readonly Write[];
  log: KeyLog;
  ofKey: readonly KeyChange[];
  /** False if the record may lack a change. Nothing then follows from the absence of one. */
  isWhole: boolean;
  /** A write that the result shows, and that was executed twice. */
  repeated: { write: Write; first: KeyChange; again: KeyChange } | undefined;
}

/** So many other keys are looked for, to see whether the record shows a store's values at all. */
const OTHER_KEYS_MAX = 3;

const known = new WeakMap<Trail, KeyChanges>();

/** For a trail with a key, whose operation has returned. */
export function keyChangesOf(trail: Trail): KeyChanges {
  const changes = known.get(trail) ?? findChanges(trail);
  known.set(trail, changes);
  return changes;
}

function findChanges(trail: Trail): KeyChanges {
  const { run, code, key = '', operation, answer, holdings, question } = trail;
  const end = answer?.replied ?? operation?.end ?? 0;
  const writes = writesOf(run, key);
  const own = holdings.filter(({ step }) => step.event <= end);
  const ofKey = withOrigins(
    trail,
    groupChangesOf(own, (node) => groupName(run, node), answer?.to),
    writes,
  );
  // A put that is executed again looks like a stale read, or like the loss of the writes since.
  const result = JSON.stringify(run.value(operation?.value));
  const shown = writes.filter(({ call, text }) => call === operation?.call || result.includes(endOfText(text)));
  const twice = shown.filter((each) => isStoredTwice(each, writes, ofKey));
  const write = twice.findLast(({ end }) => question.evidence.some(({ event }) => event === end)) ?? twice[0];
  const [first, again] = ofKey.filter((each) => write !== undefined && each.write === write);
  return {
    writes,
    log: new KeyLog(run, key),
    ofKey,
    isWhole: code !== undefined && hasAllChanges(run, end) && showsValues(trail, code),
    repeated: write && first && again && { write, first, again },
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
  const isOfClerk = isOfClerkIn(run, key);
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

/**
 * Has a write been stored a second time, on top of a value that came of the first? A replica that repeats its log after a restart
 * begins from an earlier value instead.
 */
function isStoredTwice(write: Write, writes: readonly Write[], changes: readonly KeyChange[]): boolean {
  const [first, again] = changes.filter((each) => each.write === write);
  const end = endOfText(write.text);
  const isAlike = ({ text }: Write) => text !== '' && (endOfText(text).endsWith(end) || end.endsWith(endOfText(text)));
  if (first === undefined || again === undefined || writes.some((each) => each !== write && isAlike(each)))
    return false;
  const between = changes.slice(changes.indexOf(first), changes.indexOf(again));
  return !between.some(({ isRestore }) => isRestore) && between.some(({ value }) => areEqual(value, again.old));
}
