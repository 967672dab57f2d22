import { posix } from 'node:path';
import { matchesGlobs } from '../../../base/globs.ts';
import { orElse } from '../../../base/or-else.ts';
import { CONFIG_NAME } from '../../../runner/config/config-name.ts';
import { parseJson } from '../../../runner/config/parse-json.ts';
import { asSettings } from '../../../runner/config/read-settings.ts';
import { LAB_ENTRIES } from '../../../runner/submission/lab-entries.ts';
import type { Sign } from '../../../runner/submission/submission.ts';
import { archiveEnding } from '../archive/extract-archive.ts';
import { placesIn, withoutHandedOutStubs } from '../code-root.ts';
import { gradedFiles, type HandoutLayout } from '../student-files.ts';
import {
  allowsBareImports,
  composesNames,
  computesImports,
  foldedName,
  namesIn,
  stemOf,
  withoutSdkAlias,
} from './mentioned-names.ts';

type Files = ReadonlyMap<string, Buffer>;

/** Where the builds of a grading begin. */
export interface Grading {
  signs: readonly Sign[];
  /** The graded labs, with those that they build on; absent: all. */
  labs?: readonly string[] | undefined;
  layout?: HandoutLayout | undefined;
}

/** The places of the graded labs' modules, and the names of their packages. */
type Starts = Record<'modules' | 'packages', readonly string[]>;

/** Grading never runs a student's copy of a Go test. */
const OF_GO = /(?<!_test)\.go$|\.([sSch]|syso)$/;
const SCRIPT = /\.[cm]?[jt]sx?$/;
const GO_SETTINGS = /(^|\/)(go\.(mod|sum|work)|vendor\/modules\.txt)$/;
const SETTINGS = /(^|\/)(package|[jt]sconfig[^/]*|grading\.config)\.json$/;
const OUTPUT_FOLDER = /(?:^|\/)(out|dist|build|coverage)\//;
/** Packages of the handout that ours replace. */
const REPLACED = /(^|\/)(labrpc\/labrpc|labgob\/labgob)\.go$/;
/** The keys of package.json and tsconfig.json, and the packages, that no build for a grade reads. */
const IDLE_KEYS = ['scripts', 'description', 'version', 'include', 'exclude'];
const TOOLS = ['labs-6824', 'typescript', 'vitest'];

/** Tells which files can change a grade: those to which the graded labs' modules or packages lead. In doubt, a file can. */
export class CodePaths {
  /** The graded files among them. */
  readonly built: Files;
  readonly #files: Files;
  readonly #layout: HandoutLayout | undefined;
  /** Undefined if every source file counts. */
  readonly #starts: Starts | undefined;
  /** The names in all paths that the code has in quotes. */
  readonly #mentioned = new Set<string>();
  readonly #embedded: string[];
  readonly #hasSources: boolean;
  readonly #hasTypeScript: boolean;

  /** @param grading undefined if it is not known where the builds begin. */
  constructor(files: Files, grading: Grading | undefined) {
    this.#layout = grading?.layout;
    this.#files = this.#layout === undefined ? files : gradedFiles(files, this.#layout);
    const paths = [...this.#files.keys()];
    const textOf = (path: string) => String(essenceOf(path, files.get(path)));
    const sources = paths.filter((path) => OF_GO.test(path) || SCRIPT.test(path));
    const settings = paths.filter((path) => SETTINGS.test(path)).map((path) => withoutSdkAlias(textOf(path)));
    this.#hasSources = sources.length > 0;
    this.#hasTypeScript = sources.some((path) => path.endsWith('ts'));
    const hidesNames =
      settings.some(composesNames) || sources.some((path) => SCRIPT.test(path) && computesImports(textOf(path)));
    this.#starts = grading && !this.#layout && !hidesNames ? startsOf(grading, sources) : undefined;
    this.#embedded = sources
      .flatMap((path) => textOf(path).match(/(?<=\/\/go:embed[ \t]).*/g) ?? [])
      .flatMap((line) => line.match(/[^\s"`]+/g) ?? [])
      .flatMap((pattern) => ['', '/**'].map((below) => `**/${pattern.replace(/^all:/, '')}${below}`));
    const hasBareImports = settings.some(allowsBareImports);
    const mention = (text: string, isBare = hasBareImports) => {
      for (const name of namesIn(text, isBare)) this.#mentioned.add(name);
    };
    for (const text of settings) mention(text);
    for (const path of paths.filter((each) => GO_SETTINGS.test(each)))
      mention(textOf(path).replaceAll(/\s/g, '"'), true);
    const own = new Set(withoutHandedOutStubs(paths));
    const built = new Map<string, Buffer>();
    for (let before = -1; built.size > before;) {
      before = built.size;
      for (const [path, content] of this.#files) {
        if (built.has(path) || !this.has(path) || !(own.has(path) || this.#mentioned.has('stubs'))) continue;
        built.set(path, content);
        if (OF_GO.test(path) || SCRIPT.test(path)) mention(textOf(path));
      }
    }
    this.built = built;
  }

  /** @param path a graded file's, or one in the repository, where the graded folder may have any place. */
  has(path: string): boolean {
    if (this.#layout !== undefined && !this.#mayBeStudents(path, this.#layout)) return false;
    if (GO_SETTINGS.test(path) || SETTINGS.test(path)) return true;
    if (OF_GO.test(path) ? this.#isInBuiltPackage(path) : SCRIPT.test(path) && this.#isStart(path)) return true;
    // An archive beside the code is not graded.
    if (archiveEnding(path) !== undefined) return !this.#hasSources;
    const name = SCRIPT.test(path) || path.endsWith('.json') ? stemOf(path) : foldedName(posix.basename(path));
    return (!OF_GO.test(path) && this.#mentioned.has(name)) || matchesGlobs(this.#embedded, path);
  }

  /** True for a folder in which a file, also one that has been deleted, can take the place of a built one. */
  mayShadow(folder: string): boolean {
    const name = foldedName(folder);
    return this.#mentioned.has(name) || (this.#starts?.modules.some((place) => place.includes(`${name}/`)) ?? false);
  }

  /** True for a compiler's output that no import leads to. */
  isCompiled(path: string): boolean {
    if (!this.#hasTypeScript || !/\.[cm]?js$/.test(path)) return false;
    const folder = OUTPUT_FOLDER.exec(path)?.[1];
    if (folder !== undefined) return !this.#mentioned.has(folder);
    return this.#files.has(path.replace(/js$/, 'ts')) && !this.#mentioned.has(foldedName(posix.basename(path)));
  }

  /** An import of a folder does not name its index, and a name with a quote cannot be found between quotes. */
  #isStart(path: string): boolean {
    if (this.#starts === undefined || stemOf(path) === 'index' || /['"`?#]/.test(posix.basename(path))) return true;
    return this.#starts.modules.some((place) => `/${path.toLowerCase()}`.endsWith(`/${place}`));
  }

  #isInBuiltPackage(path: string): boolean {
    if (this.#starts === undefined) return true;
    const folders = foldedName(path).split('/').slice(0, -1);
    const folder = folders.at(-1) ?? '';
    // The package at the top of a module is imported by another name than its folder's.
    const isAtTop = folder === 'src' || this.#files.has(posix.basename(path));
    // Our testers also import the packages inside a lab's.
    const isOfLab = this.#starts.packages.some((name) => folders.includes(name));
    return !REPLACED.test(path) && (isAtTop || isOfLab || this.#mentioned.has(folder));
  }

  /** With a handout, all other files come from the staff. */
  #mayBeStudents(path: string, layout: HandoutLayout): boolean {
    const isAt = (place: string) => `/${path}`.endsWith(`/${place.replace(/^src\//, '')}`);
    const own = [...this.#files.keys()];
    if (own.some(isAt)) return true;
    if (layout.sources.some(([place]) => isAt(place) && !matchesGlobs(layout.studentFiles, place))) return false;
    return OF_GO.test(path) || archiveEnding(path) !== undefined || own.some((each) => isAt(posix.basename(each)));
  }
}

/** Undefined if the sources have none of them. */
function startsOf({ signs, labs }: Grading, sources: readonly string[]): Starts | undefined {
  const isGraded = (lab: string) => labs?.includes(lab) ?? true;
  const modules = signs.flatMap(([place, lab]) => (isGraded(lab) && SCRIPT.test(place) ? place : []));
  const packages = LAB_ENTRIES.filter(({ name }) => isGraded(name))
    .flatMap(({ go }) => [go?.until2024 ?? [], go?.since2025 ?? []].flat())
    .flatMap(({ folder, parts }) => [folder, ...parts.filter((part) => !part.startsWith('programs/'))])
    .flatMap((folder) => [posix.basename(folder), ...(folder === 'shardctrler' ? ['shardmaster'] : [])]);
  const isStart = (path: string) =>
    modules.some((place) => `/${path.toLowerCase()}`.endsWith(`/${place}`)) ||
    packages.includes(posix.basename(posix.dirname(path)));
  return sources.some(isStart) ? { modules, packages } : undefined;
}

/** What a grade can depend on in a file. For most files, that is all of it. */
export function essenceOf(path: string, content: Buffer | undefined): Buffer | string | undefined {
  const name = posix.basename(path);
  if (name === CONFIG_NAME) {
    const { submission = '.', entries = {} } = placesIn(content);
    return JSON.stringify([submission, entries]);
  }
  if (!SETTINGS.test(name) || content === undefined) return content;
  const without = (keys: readonly string[], settings: unknown) =>
    Object.fromEntries(Object.entries(asSettings(settings)).filter(([key]) => !keys.includes(key)));
  const settings = orElse(() => without(IDLE_KEYS, parseJson(String(content))), undefined);
  return settings
    ? JSON.stringify({ ...settings, devDependencies: without(TOOLS, settings.devDependencies) })
    : content;
}

/** True for a file of which only a part counts. */
export function hasIdleParts(path: string): boolean {
  return SETTINGS.test(path);
}
