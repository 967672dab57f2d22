import { groupsOf } from '../../base/group-by.ts';
import { groupName } from '../record/requests.ts';
import { endOfText, scalarsIn, type Write } from '../trail/find-variables.ts';
import type { Entry, Trail } from '../trail/trail.ts';
import type { GroupChange } from './group-changes.ts';

/** A time at which a write was executed. A run may show its log entry, its change of the key, or both. */
export interface Execution {
  entry?: Entry | undefined;
  store?: GroupChange | undefined;
}

/**
 * The log entries with a write's key and text, and the changes that store that text. A service may execute an entry some
 * steps after it has been given it, so the two are joined only if a step or a group has as many of both.
 */
export function executionsOf({ run, key, entries }: Trail, write: Write, stores: readonly GroupChange[]): Execution[] {
  // The keys and values of a moving shard are in a list or a map.
  const fieldsOf = ({ command }: Entry) =>
    scalarsIn(run.value(command)).flatMap(([path, text]) => (/\.\d+(\.|$)/.test(path) ? [] : text));
  const own = entries.filter(
    (entry) => entry.event >= write.call && [key, write.text].every((text) => text && fieldsOf(entry).includes(text)),
  );
  const all: Execution[] = [...own.map((entry) => ({ entry })), ...stores.map((store) => ({ store }))];
  return groupsOf(all, ({ entry, store }) => groupName(run, entry?.node ?? store?.step.node ?? -1)).flatMap((alike) => {
    const logged = alike.flatMap(({ entry }) => entry ?? []);
    const stored = alike.flatMap(({ store }) => store ?? []);
    const entryOf = ({ step }: GroupChange, at: number) => {
      const applied = logged.filter(({ index }) => step.applies?.some((each) => each.index === index));
      const inStep = stored.filter((each) => each.step === step);
      if (applied.length === inStep.length) return applied[at - stored.indexOf(inStep[0]!)];
      const entry = logged.length === stored.length ? logged[at] : undefined;
      return entry && run.appliedAt(step.node, step.event) >= entry.index ? entry : undefined;
    };
    const paired = stored.map((store, at) => ({ store, entry: entryOf(store, at) }));
    return paired.length > 0 && paired.every(({ entry }) => entry) ? paired : alike;
  });
}

/**
 * Has a write been stored a second time, on top of a value that came of the first? A replica that repeats its log after a restart
 * begins from an earlier value instead.
 */
export function isStoredTwice(
  write: Write,
  writes: readonly Write[],
  changes: readonly (GroupChange & { write?: Write | undefined })[],
): boolean {
  const [first, again] = changes.filter((each) => each.write === write);
  const end = endOfText(write.text);
  const isAlike = ({ text }: Write) => text !== '' && (endOfText(text).endsWith(end) || end.endsWith(endOfText(text)));
  if (first === undefined || again === undefined || writes.some((each) => each !== write && isAlike(each)))
    return false;
  const between = changes.slice(changes.indexOf(first), changes.indexOf(again));
  return (
    !between.some(({ isRestore }) => isRestore) && between.some(({ whole }) => whole === JSON.stringify(again.old))
  );
}
