import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { LabsError } from '../../base/errors.ts';
import { readJsonText } from '../../base/read-input.ts';
import type { Person } from '../people/keys.ts';
import { Pseudonyms } from '../people/pseudonyms.ts';
import { type CourseSecret, requireSecret } from '../record/course-secret.ts';
import type { ClassEntry } from '../record/journal-record.ts';
import type { ClassRun } from './grade-into-folder.ts';
import type { RunFolder } from './run-folder.ts';

export const PEOPLE_FILE = 'names.private.json';

const peopleSchema = z.record(z.string(), z.object({ id: z.string() }).catchall(z.string()));

/**
 * Replaces the names of a class by pseudonyms. The names are kept in one file of the run folder, which only its owner
 * may read.
 */
export function makeAnonymous(
  entries: readonly ClassEntry[],
  folder: RunFolder,
  secret: CourseSecret | undefined,
): Required<Pick<ClassRun, 'entries' | 'scrub'>> {
  const pseudonyms = new Pseudonyms(requireSecret(secret, 'an anonymous run needs pseudonyms'), entries);
  addNames(folder, pseudonyms.people);
  return {
    entries: pseudonyms.entries,
    scrub: (run, { submissionDigest }) => pseudonyms.scrub(run, submissionDigest),
  };
}

/** Earlier names stay, because the journal may still use their pseudonyms. */
export function addNames(folder: RunFolder, people: Pseudonyms['people']): void {
  if (Object.keys(people).length === 0) return;
  folder.write(PEOPLE_FILE, `${JSON.stringify({ ...readNames(folder.path), ...people }, null, 2)}\n`, 0o600);
}

/** The class of an anonymous run with its names restored; undefined for a run that is not anonymous. */
export function withNames<P extends Person>(entries: readonly P[], folder: string): P[] | undefined {
  const people = new Map(Object.entries(readNames(folder)));
  if (!entries.some(({ id }) => people.has(id))) return undefined;
  return entries.map((entry) => {
    const { id, ...student } = people.get(entry.id) ?? { ...entry.student, id: entry.id };
    return { ...entry, id, student };
  });
}

export function idsByPseudonym(folder: string): Map<string, string> {
  return new Map(Object.entries(readNames(folder)).map(([pseudonym, { id }]) => [pseudonym, id]));
}

/** Pseudonym → who it is; empty for a run that has never been anonymous. */
export function readNames(folder: string): Pseudonyms['people'] {
  const path = join(folder, PEOPLE_FILE);
  try {
    return existsSync(path) ? peopleSchema.parse(JSON.parse(readJsonText('file of a class run', path))) : {};
  } catch (cause) {
    throw new LabsError('broken-run', `cannot read the students' names in ${path}: ${(cause as Error).message}`, {
      hint: 'restore the file from a copy, or delete it to continue with pseudonyms in place of the students’ names',
      cause,
    });
  }
}
