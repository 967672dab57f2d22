import { resolve } from 'node:path';
import { remembered } from '../../base/remembered.ts';
import { findSubmission } from '../../languages/find-submission.ts';
import { LANGUAGES } from '../../languages/list.ts';
import { withProgress } from '../../report/with-progress.ts';
import { orNothing } from '../../runner/submission/or-nothing.ts';
import type { Places, Submission } from '../../runner/submission/submission.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import type { GradeSpec } from '../record/grade-spec.ts';
import type { ClassEntry } from '../record/journal-record.ts';
import { labsOfSpec } from '../record/units.ts';
import { codeDigest } from './code-digest.ts';
import { type StubFacts, stubsIn } from './stray-code.ts';

/**
 * The copies of a class's code. Each is named after the digest that we have computed from its files, and never changes. So the
 * code in a copy is searched for only once, however many students have handed it in.
 */
export class ClassCode {
  readonly #codeWith: (digest: string) => Submission | undefined;

  constructor(codeFolder: string) {
    this.#codeWith = remembered((digest: string) =>
      digest === '' ? undefined : lookInFolder(resolve(codeFolder, digest), {}, (code) => code),
    );
  }

  /** A fact about each student's code, in their order; undefined if there is no code that can be used. */
  lookAtEach<T>(entries: readonly ClassEntry[], look: (code: Submission) => T): (T | undefined)[] {
    const factOf = remembered((digest: string) => {
      const code = this.#codeWith(digest);
      return code && orNothing(() => look(code));
    });
    const describe = (done: number) => `looking at the code: ${done} of ${entries.length}`;
    return Array.from(withProgress(entries, describe), ({ digest }) => factOf(digest));
  }
}

/** A fact about the code in a folder that was handed in; undefined if there is no code that can be used. */
export function lookInFolder<T>(folder: string, places: Places, look: (code: Submission) => T): T | undefined {
  // The build of this submission will report what is wrong with it.
  return orNothing(() => look(findSubmission(folder, { ...places, isHandedIn: true })));
}

/** The languages in which a class has handed in code. */
export function languagesOf(entries: readonly ClassEntry[], code: ClassCode): Submission['language'][] {
  return [...new Set(code.lookAtEach(entries, ({ language }) => language).flatMap((language) => language ?? []))];
}

/** The class with the slowness of each submission's language, on which its usual number of seeds depends. */
export function withSlowness(entries: readonly ClassEntry[], code: ClassCode): ClassEntry[] {
  const slownesses = code.lookAtEach(entries, ({ slowness }) => slowness);
  return entries.map((entry, place) => {
    const slowness = slownesses[place] ?? 1;
    return slowness === 1 ? entry : { ...entry, slowness };
  });
}

/**
 * The class with the labs that each student has not begun, and with the digest by which copies are found.
 *
 * @param before entries whose results are kept. Their code keeps its facts, too, because another release may have graded it.
 * @param courseLabs the labs of the config. The spec has only those of a lecturer's labs that are graded.
 */
export function withStubs(
  entries: readonly ClassEntry[],
  codeFolder: string,
  {
    spec,
    before = [],
    courseLabs = [],
  }: { spec: GradeSpec; before?: readonly ClassEntry[]; courseLabs?: readonly LabEntry[] },
): ClassEntry[] {
  const labs = spec.handout === undefined ? labsOfSpec(spec) : [];
  const stored = new Map(before.map((entry) => [entry.digest, entry]));
  const factsOf = remembered((digest: string): StubFacts & { codeDigest?: string | undefined } => {
    const folder = resolve(codeFolder, digest);
    return (
      stored.get(digest) ?? {
        ...stubsIn(folder, labs, spec.entries, [...labs, ...courseLabs]),
        codeDigest: codeDigest(folder, labs, spec),
      }
    );
  });
  return entries.map(({ stubs: _, absentLabs: __, strayModules: ___, codeDigest: ____, ...entry }) => {
    if (entry.digest === '') return entry;
    const { stubs, absentLabs, strayModules, codeDigest: code } = factsOf(entry.digest);
    return {
      ...entry,
      ...(stubs && { stubs }),
      ...(absentLabs && { absentLabs }),
      ...(strayModules && { strayModules }),
      ...(code && { codeDigest: code }),
    };
  });
}

/** A warning for each student whose compiled files are graded in place of their sources. */
export function hiddenSourceWarnings(entries: readonly ClassEntry[], codeFolder: string): string[] {
  const notesOn = remembered((digest: string) =>
    digest === '' ? [] : LANGUAGES.flatMap(({ search }) => search.warningsOn?.(resolve(codeFolder, digest)) ?? []),
  );
  return entries.flatMap(({ id, digest }) => notesOn(digest).map((note) => `in the code of ${id}, ${note}`));
}

/** The course whose hand-out at least half of the submissions use. A few students cannot decide it for the others. */
export function courseOfClass(entries: readonly ClassEntry[], code: ClassCode): string | undefined {
  const courses = code.lookAtEach(entries, ({ courseId }) => [courseId]).flatMap((found) => found ?? []);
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
