import { resolve } from 'node:path';
import { withProgress } from '../../report/with-progress.ts';
import { findSubmission } from '../../submission/find-submission.ts';
import { orNothing } from '../../submission/or-nothing.ts';
import type { Places, Submission } from '../../submission/submission.ts';
import { changedModules, hiddenSourceNotes } from '../../submission/typescript/hidden-sources.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import type { GradeSpec } from '../record/grade-spec.ts';
import type { ClassEntry } from '../record/journal-record.ts';
import { labsOfSpec } from '../record/units.ts';
import { codeDigest } from './code-digest.ts';
import { IGNORED_FOLDERS } from './submission-files.ts';

/** The class with the slowness of each submission's language, on which its usual number of seeds depends. */
export function withSlowness(entries: readonly ClassEntry[], codeFolder: string): ClassEntry[] {
  const slownesses = lookAtEach(entries, codeFolder, (code) => code.slowness);
  return entries.map((entry, place) => {
    const slowness = slownesses[place] ?? 1;
    return slowness === 1 ? entry : { ...entry, slowness };
  });
}

type StubFacts = Pick<ClassEntry, 'stubs' | 'strayModules'>;

/**
 * The class with the labs that each student has not begun, and with the digest by which copies are found.
 *
 * @param before entries whose results are kept. Their code keeps its facts, too, because another release may have graded it.
 */
export function withStubs(
  entries: readonly ClassEntry[],
  codeFolder: string,
  { spec, before = [] }: { spec: GradeSpec; before?: readonly ClassEntry[] },
): ClassEntry[] {
  const labs = spec.handout === undefined ? labsOfSpec(spec) : [];
  const stored = new Map<string, StubFacts & Pick<ClassEntry, 'codeDigest'>>(
    before.map((entry) => [entry.digest, entry]),
  );
  return entries.map(({ stubs: _, strayModules: __, codeDigest: ___, ...entry }) => {
    if (entry.digest === '') return entry;
    const folder = resolve(codeFolder, entry.digest);
    const kept = stored.get(entry.digest);
    const { stubs, strayModules } = kept ?? stubsIn(folder, labs, spec.entries);
    const code = kept ? kept.codeDigest : codeDigest(folder, labs, spec);
    return {
      ...entry,
      ...(stubs && { stubs }),
      ...(strayModules && { strayModules }),
      ...(code && { codeDigest: code }),
    };
  });
}

/**
 * The labs that are still stubs in a folder that was handed in, and the code that these may hide.
 *
 * @param configured lab → its module, as the course's config names it.
 */
export function stubsIn(folder: string, labs: readonly LabEntry[], configured: GradeSpec['entries']): StubFacts {
  const stubs = labs.filter(
    (lab) => configured[lab.name] === undefined && lookInFolder(folder, {}, (code) => code.stubOf?.(lab)),
  );
  if (stubs.length === 0) return {};
  const strayModules = stubs
    .flatMap((lab) => changedModules(folder, lab))
    .filter((path) => !path.split('/').some((name) => IGNORED_FOLDERS.has(name)));
  return { stubs: stubs.map(({ name }) => name), ...(strayModules.length > 0 && { strayModules }) };
}

/** A warning for each student whose compiled files are graded in place of their sources. */
export function hiddenSourceWarnings(entries: readonly ClassEntry[], codeFolder: string): string[] {
  return entries.flatMap(({ id, digest }) =>
    digest === '' ? [] : hiddenSourceNotes(resolve(codeFolder, digest)).map((note) => `in the code of ${id}, ${note}`),
  );
}

/** The course whose hand-out at least half of the submissions use. A few students cannot decide it for the others. */
export function courseOfClass(entries: readonly ClassEntry[], codeFolder: string): string | undefined {
  const courses = lookAtEach(entries, codeFolder, (code) => [code.courseId]).flatMap((found) => found ?? []);
  // The two years have the same labs.
  const asOne = courses.map((id) => (id === '2025' ? '2026' : id));
  return commonOf(courses) ?? commonOf(asOne);
}

function commonOf(courses: readonly (string | undefined)[]): string | undefined {
  const common = [...new Set(courses)].filter(
    (id) => id !== undefined && 2 * courses.filter((each) => each === id).length >= courses.length,
  );
  return common.length === 1 ? common[0] : undefined;
}

/** A fact about a student's code; undefined if there is no code that can be used. */
export function lookAtCode<T>(
  { digest }: ClassEntry,
  codeFolder: string,
  look: (code: Submission) => T,
): T | undefined {
  return digest === '' ? undefined : lookInFolder(resolve(codeFolder, digest), {}, look);
}

/** The same for each student of a class, in their order. */
export function lookAtEach<T>(
  entries: readonly ClassEntry[],
  codeFolder: string,
  look: (code: Submission) => T,
): (T | undefined)[] {
  const describe = (done: number) => `looking at the code: ${done} of ${entries.length}`;
  return Array.from(withProgress(entries, describe), (entry) => lookAtCode(entry, codeFolder, look));
}

/** The same for a folder that was handed in. */
export function lookInFolder<T>(folder: string, places: Places, look: (code: Submission) => T): T | undefined {
  // The build of this submission will report what is wrong with it.
  return orNothing(() => look(findSubmission(folder, { ...places, isHandedIn: true })));
}
