import { LabsError } from '../../base/errors.ts';
import { keysOf, shownPerson } from '../people/keys.ts';
import { Register } from '../people/register.ts';
import type { ClassEntry } from '../record/journal-record.ts';

/**
 * The students of two runs that graded different parts of one class, in the order of their ids.
 *
 * @throws LabsError if the runs disagree about a student.
 */
export function joinClasses(first: readonly ClassEntry[], second: readonly ClassEntry[]): ClassEntry[] {
  const joined = new Map(first.map((entry) => [entry.id, entry]));
  const register = new Register(first);
  for (const entry of second) {
    const match = register.find(keysOf(entry));
    const same = match.kind === 'found' && match.by === 'key' ? match.person : undefined;
    const { canvas_id: number } = entry.student;
    // Canvas may have the same word for two students, one in each run.
    const isNamesake = number !== undefined && ![number, undefined].includes(joined.get(entry.id)?.student.canvas_id);
    const id = same?.id ?? (isNamesake ? `${entry.id}_${number}` : entry.id);
    const other = joined.get(id);
    joined.set(id, { ...(other === undefined ? entry : joinEntries(other, entry)), id });
  }
  return [...joined.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
}

function joinEntries(a: ClassEntry, b: ClassEntry): ClassEntry {
  const agreed = <T>(what: string, one: T | null, other: T | null): T | null => {
    if (one === null || other === null || JSON.stringify(one) === JSON.stringify(other)) return one ?? other;
    throw new LabsError('other-run', `the class runs to merge have different ${what} for ${shownPerson(a)}`, {
      hint: 'remove the student from the class run that has the wrong data: labs grade --out RUN --forget ID',
    });
  };
  agreed('submissions', a.isMissing ? null : a.digest, b.isMissing ? null : b.digest);
  const submittedAtText = agreed('times', a.submittedAtText || null, b.submittedAtText || null);
  const platformDeadline = agreed('extensions', a.platformDeadline ?? null, b.platformDeadline ?? null);
  return {
    ...(a.isMissing ? b : a),
    ...(submittedAtText !== null && { submittedAtText }),
    ...(platformDeadline !== null && { platformDeadline }),
    student: { ...a.student, ...b.student },
    submittedAtMs: agreed('times', a.submittedAtMs, b.submittedAtMs),
    extension: agreed('extensions', a.extension, b.extension),
  };
}
