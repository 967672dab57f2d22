import { isDeepStrictEqual } from 'node:util';
import { firstNames } from '../../base/first-names.ts';
import type { ClassEntry } from '../record/journal-record.ts';

/** Sentences that say how the class has changed since it was last recorded; empty when nothing has changed. */
export function classChanges(before: readonly ClassEntry[], now: readonly ClassEntry[]): string[] {
  const [old, current] = [byId(before), byId(now)];
  const added = now.filter(({ id }) => !old.has(id));
  const removed = before.filter(({ id }) => !current.has(id));
  const changed = (fact: keyof ClassEntry) =>
    now.filter((entry) => old.has(entry.id) && !isDeepStrictEqual(old.get(entry.id)?.[fact], entry[fact]));
  return [
    ...sentence(added, 'new in the class'),
    ...sentence(removed, 'no longer in the class'),
    ...sentence(changed('digest'), 'with a new submission (the results of the old one stay in the journal)'),
    ...sentence(changed('submittedAtMs'), 'with a different submission time'),
    ...sentence(changed('extension'), 'with a different extension'),
    ...sentence(changed('student'), 'changed in the roster'),
  ];
}

const TOLD_MAX = 5;

function sentence(entries: readonly ClassEntry[], what: string): string[] {
  if (entries.length === 0) return [];
  const told = firstNames(
    entries.map(({ id }) => id),
    TOLD_MAX,
  );
  return [`${what}: ${told.join(', ')}`];
}

function byId(entries: readonly ClassEntry[]): Map<string, ClassEntry> {
  return new Map(entries.map((entry) => [entry.id, entry]));
}
