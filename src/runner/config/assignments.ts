import { LabsError } from '../../base/errors.ts';
import { suggest } from '../../base/suggest.ts';
import { CONFIG_NAME } from './config-name.ts';
import type { Config } from './schema.ts';

/** The cost of lateness in one assignment. */
export type LatePolicy = NonNullable<Config['grade']['latePolicy']> & { deadline: string };

export interface Assignment {
  id: string;
  title: string;
  parts: readonly string[];
  deadline: string;
  /** Null if lateness costs nothing. */
  latePolicy: LatePolicy | null;
}

type Term = Pick<Config, 'assignments' | 'grade'>;

/** The assignments of a term; empty for a config that has none. */
export function assignmentsOf({ assignments = {}, grade }: Term): Assignment[] {
  return Object.entries(assignments).map(([id, { title = id, parts, deadline, latePolicy }]) => ({
    id,
    title,
    parts,
    deadline,
    latePolicy:
      grade.latePolicy === undefined ? null : ({ deadline, ...grade.latePolicy, ...latePolicy } as LatePolicy),
  }));
}

/** @throws LabsError if the config has no such assignment. */
export function findAssignment(config: Term, id: string): Assignment {
  const all = assignmentsOf(config);
  const found = all.find((assignment) => assignment.id === id.toLowerCase());
  if (found !== undefined) return found;
  const ids = all.map((assignment) => assignment.id);
  throw new LabsError('unknown-assignment', `the config has no assignment '${id}'`, {
    hint:
      all.length > 0
        ? suggest(id, ids)
        : `list the term’s assignments under "assignments" in ${CONFIG_NAME}, or name the file that has them with --config`,
  });
}

/** The late policy of a config with a single deadline; null for any other. */
export function singlePolicy({ grade: { latePolicy } }: Term): LatePolicy | null {
  return latePolicy?.deadline === undefined ? null : { ...latePolicy, deadline: latePolicy.deadline };
}

/** @throws LabsError unless a late policy has its deadlines in exactly one place. */
export function checkDeadlines(name: string, { assignments = {}, grade: { latePolicy } }: Term): void {
  const wrong = (what: string, hint: string) => new LabsError('bad-config', `${name}: ${what}`, { hint });
  const isTerm = Object.keys(assignments).length > 0;
  if (latePolicy === undefined) {
    const [id] = Object.entries(assignments).find(([, each]) => each.latePolicy !== undefined) ?? [];
    if (id === undefined) return;
    throw wrong(`assignments.${id}.latePolicy changes grade.latePolicy, but there is none`, 'add grade.latePolicy');
  }
  if (isTerm && latePolicy.deadline !== undefined) {
    throw wrong('grade.latePolicy has a deadline, and so has each assignment', 'remove grade.latePolicy.deadline');
  }
  if (!isTerm && latePolicy.deadline === undefined) {
    throw wrong(
      'grade.latePolicy.deadline is missing',
      'add one, such as "2026-10-01T23:59:00-04:00", or list the term’s "assignments" with theirs',
    );
  }
}
