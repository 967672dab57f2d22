import { groupBy } from '../../base/group-by.ts';
import type { ClassSummary } from './class-document.ts';
import { type Graded, othersAmong } from './copies.ts';
import { resemblances } from './suspects.ts';

type Suspects = ClassSummary['suspects'];
type Copies = Omit<StoredCopy, 'names'> & { ids: Set<string> };

/** A student of a sealed run, with the id under which the marks are stored. */
type Marked = Graded & { storedId: string | undefined };

/**
 * The stored suspicions about today's class. The sets of copies stay, but their members are named anew, because students may
 * have left, got another id, or joined a group.
 */
export function sealedSuspects(students: readonly Marked[], stored: Suspects): Suspects {
  const others = groupBy(
    stored.filter(({ reason }) => storedCopy(reason) === undefined),
    ({ id }) => id,
  );
  const copies = setsOfCopies(stored).map(({ likeness, isOfFiles, ids }) => {
    const members = students.filter(({ storedId }) => storedId !== undefined && ids.has(storedId));
    // The same runs are worth naming only between different files.
    const keyOf = ({ grade }: Graded): string => (isOfFiles ? grade.id : grade.digest);
    return { likeness, named: othersAmong([members], students, keyOf) };
  });
  return students.flatMap(({ storedId = '', grade: { id } }) =>
    [
      ...(others.get(storedId) ?? []).map(({ reason }) => reason),
      ...copies.flatMap(({ likeness, named }) => resemblances(() => likeness, named.get(id))),
    ].map((reason) => ({ id, reason })),
  );
}

/** A sentence names only the first few of a set, so all that are linked by sentences belong together. */
function setsOfCopies(stored: Suspects): Copies[] {
  const all = [...new Set(stored.map(({ id }) => id))];
  let sets: Copies[] = [];
  for (const { id, reason } of stored) {
    const copy = storedCopy(reason);
    if (copy === undefined) continue;
    const named = [id, ...all.filter(copy.names)];
    const linked = sets.filter(
      ({ likeness, ids }) => likeness === copy.likeness && named.some((each) => ids.has(each)),
    );
    const ids = new Set([...named, ...linked.flatMap((set) => [...set.ids])]);
    sets = [...sets.filter((set) => !linked.includes(set)), { ...copy, ids }];
  }
  return sets;
}

/** A sealed run has its copies only as sentences. */
interface StoredCopy {
  /** The words before the names. */
  likeness: string;
  /** False if only the runs are the same. */
  isOfFiles: boolean;
  names(this: void, id: string): boolean;
}

/** Undefined for any other suspicion. */
function storedCopy(reason: string): StoredCopy | undefined {
  const [, likeness, ids] = /^(has the same files as|behaves in \d+ runs? exactly like): (.*)$/s.exec(reason) ?? [];
  if (likeness === undefined || ids?.includes(' (an earlier upload)')) return undefined;
  return { likeness, isOfFiles: likeness.startsWith('has'), names: (id) => `, ${ids}, `.includes(`, ${id}, `) };
}
