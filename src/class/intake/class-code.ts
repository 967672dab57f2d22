import { posix, relative, resolve, sep } from 'node:path';
import { matchesGlobs } from '../../base/globs.ts';
import { groupBy } from '../../base/group-by.ts';
import { isVendored } from '../../base/is-vendored.ts';
import { withProgress } from '../../report/with-progress.ts';
import { findSubmission } from '../../submission/find-submission.ts';
import { orNothing } from '../../submission/or-nothing.ts';
import type { Places, Submission } from '../../submission/submission.ts';
import { hiddenSourceNotes } from '../../submission/typescript/hidden-sources.ts';
import { locateEntry } from '../../submission/typescript/locate.ts';
import { modulePlaces } from '../../submission/typescript/module-places.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import { type GradeSpec, sha256 } from '../record/grade-spec.ts';
import type { ClassEntry } from '../record/journal-record.ts';
import { labsOfSpec } from '../record/units.ts';
import { SCRIPT_IMPORT } from './absent-code.ts';
import { type StubFacts, stubsIn } from './stray-code.ts';
import { readSubmission } from './submission-files.ts';

/** The class with the slowness of each submission's language, on which its usual number of seeds depends. */
export function withSlowness(entries: readonly ClassEntry[], codeFolder: string): ClassEntry[] {
  const slownesses = lookAtEach(entries, codeFolder, (code) => code.slowness);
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
  const stored = new Map<string, StubFacts & Pick<ClassEntry, 'codeDigest'>>(
    before.map((entry) => [entry.digest, entry]),
  );
  return entries.map(({ stubs: _, absentLabs: __, strayModules: ___, codeDigest: ____, ...entry }) => {
    if (entry.digest === '') return entry;
    const folder = resolve(codeFolder, entry.digest);
    const kept = stored.get(entry.digest);
    const { stubs, absentLabs, strayModules } = kept ?? stubsIn(folder, labs, spec.entries, [...labs, ...courseLabs]);
    const code = kept ? kept.codeDigest : codeDigest(folder, labs, spec);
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

/** Path → text. */
type Texts = ReadonlyMap<string, string>;

const SOURCE = /(?<!_test)\.go$|\.[cm]?[jt]sx?$/;
const GO_IMPORT = /(?<=")[\w./-]{1,400}(?=")/g;
/** An import may leave out or change the extension, and may name a folder for its index. */
const ENDING = /(\/index)?(\.([cm]?[jt]sx?|json))?$/;

/**
 * A digest of the code from which a submission's labs are built, for finding copies. Other files, the files' names and their
 * line ends do not change it. Where the imports cannot be followed, all source files count. Undefined if there is no code.
 */
export function codeDigest(
  folder: string,
  labs: readonly LabEntry[],
  { handout, entries }: Pick<GradeSpec, 'handout' | 'entries'>,
): string | undefined {
  const isOwn = (path: string) => (handout ? matchesGlobs(handout.studentFiles, path) : !isVendored(path));
  const files = orNothing(() => readSubmission(folder, isOwn).files) ?? new Map<string, Buffer>();
  const texts = new Map([...files].map(([path, content]) => [path, content.toString().replaceAll('\r', '').trim()]));
  const canFollow = labs.length > 0 && labs.every(({ standalone }) => !standalone);
  const all = labs.flatMap((lab) => [lab, ...(lab.companions ?? [])]);
  const imported = canFollow ? (scriptsOf(texts, modulesOf(folder, all, entries)) ?? goFilesOf(texts, all)) : undefined;
  const built = imported ?? [...texts.keys()].filter((path) => SOURCE.test(path));
  const digests = built.map((path) => sha256(texts.get(path) ?? ''));
  return digests.length === 0 ? undefined : sha256(digests.sort().join());
}

function modulesOf(folder: string, labs: readonly LabEntry[], configured: GradeSpec['entries']): string[] {
  const places = modulePlaces(folder, configured);
  return labs
    .flatMap((lab) => orNothing(() => locateEntry(places.folder, lab, places.entries[lab.name])) ?? [])
    .map((path) => relative(folder, path).replaceAll(sep, '/'));
}

function scriptsOf(texts: Texts, modules: readonly string[]): string[] | undefined {
  const byStem = groupBy([...texts.keys()], (path) => `/${path}`.replace(ENDING, ''));
  const found = new Set(modules);
  for (const path of found) {
    for (const name of texts.get(path)?.match(SCRIPT_IMPORT) ?? []) {
      if (/^(labs($|\/)|node:)/.test(name)) continue;
      // It may be an alias for one of the student's files.
      if (!name.startsWith('.')) return undefined;
      const stem = posix.resolve('/', posix.dirname(path), name).replace(/\/$/, '').replace(ENDING, '');
      for (const file of byStem.get(stem) ?? []) found.add(file);
    }
  }
  return found.size === 0 ? undefined : [...found];
}

/** A lab's package is called like the lab, since 2025 with a 1 behind. */
function goFilesOf(texts: Texts, labs: readonly LabEntry[]): string[] | undefined {
  const sources = [...texts.keys()].filter((path) => path.endsWith('.go') && SOURCE.test(path));
  const packages = groupBy(sources, (path) => posix.basename(posix.dirname(path)).replace(/1$/, ''));
  const names = new Set(labs.map(({ name }) => (name === 'mapreduce' ? 'mr' : name.replace(/1$/, ''))));
  if (![...names].every((name) => packages.has(name))) return undefined;
  for (const name of names) {
    for (const path of packages.get(name) ?? []) {
      const imports = texts.get(path)?.match(GO_IMPORT) ?? [];
      for (const each of imports) if (each.includes('/')) names.add(posix.basename(each).replace(/1$/, ''));
    }
  }
  return [...names].flatMap((name) => packages.get(name) ?? []);
}
