import { posix, relative, sep } from 'node:path';
import { matchesGlobs } from '../../base/globs.ts';
import { groupBy } from '../../base/group-by.ts';
import { isVendored } from '../../base/is-vendored.ts';
import { locateEntry } from '../../languages/typescript/build/locate.ts';
import { modulePlaces } from '../../runner/config/module-places.ts';
import { orNothing } from '../../runner/submission/or-nothing.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import { type GradeSpec, sha256 } from '../record/grade-spec.ts';
import { SCRIPT_IMPORT } from './absent-code.ts';
import { readSubmission } from './submission-files.ts';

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
