import { type Dirent, lstatSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { orElse } from '../../../base/or-else.ts';

/** The sources of a program that speaks Maelstrom's protocol. */
export interface Program {
  /** The file with Go's function `main`, or the script that Node is started with. */
  file: string;
  /** The path by which people know the program: in Go its folder, unless that has several programs. */
  path: string;
  /** The text of the script, or of the package `main`. */
  ownText: string;
  /** The same together with the texts of everything that it imports from the submission. */
  texts: readonly string[];
}

/** Limits of the search, which may begin in a home folder, or in a hostile submission. */
const DEPTH_MAX = 6;
const ENTRIES_MAX = 5_000;
const FILE_BYTES_MAX = 300_000;

const OTHERS_FOLDER = /^(\.|(node_modules|vendor|dist|build|target|tests?|testdata|__\w+__)$)/;
const NO_PROGRAM = /(_test\.go|\.(d|test|spec|config)\.\w+)$/;
export const SCRIPT = /\.[cm]?[jt]s$/;
export const GO_MAIN = /^func main\(\)/m;
const PROTOCOL = /in_reply_to|maelstrom|\b(init|echo|generate|broadcast|add|send|txn)_ok\b/i;

/** All programs in a folder and below it. Nothing of them runs, and no link is followed. */
export function findPrograms(folder: string, depthMax: number = DEPTH_MAX): Program[] {
  const sources = readSources(folder, depthMax);
  return [...goPrograms(sources), ...scripts(sources)].filter(({ texts }) => texts.some((text) => PROTOCOL.test(text)));
}

/** The text of an ordinary file; empty for anything else. */
export function readSource(path: string): string {
  try {
    const stats = lstatSync(path);
    return stats.isFile() && stats.size <= FILE_BYTES_MAX ? readFileSync(path, 'utf8') : '';
  } catch {
    return '';
  }
}

function readSources(top: string, depthMax: number): Map<string, string> {
  const sources = new Map<string, string>();
  const folders = [{ folder: top, depth: 0 }];
  let seen = 0;
  for (const { folder, depth } of folders) {
    const entries = entriesOf(folder);
    const has = (name: string) => entries.some((entry) => entry.name === name);
    // Many keep Maelstrom itself beside their solutions: its examples, and the results of its runs.
    if ((depth > 0 && has('demo') && has('doc')) || (basename(folder) === 'store' && has('latest'))) continue;
    for (const entry of entries) {
      if (++seen > ENTRIES_MAX) return sources;
      const { name } = entry;
      const path = join(folder, name);
      if (OTHERS_FOLDER.test(name) || NO_PROGRAM.test(name)) continue;
      if (entry.isDirectory() && depth < depthMax) folders.push({ folder: path, depth: depth + 1 });
      const isCompiled = name.endsWith('.js') && has(name.replace(/js$/, 'ts'));
      if (name.endsWith('.go') || (SCRIPT.test(name) && !isCompiled)) sources.set(path, readSource(path));
    }
  }
  return sources;
}

function entriesOf(folder: string): Dirent[] {
  return orElse(() => readdirSync(folder, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1)), []);
}

/** A package or a script, with those that it imports. */
interface Unit {
  text: string;
  imports: Set<Unit>;
}

function reachedFrom(start: Unit, next: (unit: Unit) => Iterable<Unit> = ({ imports }) => imports): Set<Unit> {
  const reached = new Set([start]);
  for (const unit of reached) for (const other of next(unit)) reached.add(other);
  return reached;
}

function textsFrom(start: Unit): string[] {
  return [...reachedFrom(start)].map(({ text }) => text);
}

function goPrograms(sources: ReadonlyMap<string, string>): Program[] {
  const files = [...sources].filter(([path]) => path.endsWith('.go'));
  const mains = files.filter(([, text]) => GO_MAIN.test(text));
  const packages = new Map<string, Unit>();
  for (const [path, text] of files.filter((file) => !mains.includes(file))) {
    packages.set(dirname(path), { text: (packages.get(dirname(path))?.text ?? '') + text, imports: new Set() });
  }
  // The last word of an import path is the name of a folder. Of several such folders, the nearest one is meant.
  const importsOf = (from: string, text: string) => {
    const names = new Set([...text.matchAll(/\/([\w.-]{1,80})"/g)].map(([, name]) => name));
    const named = [...packages].filter(([folder]) => names.has(basename(folder)));
    named.sort(([a], [b]) => sharedDepth(a, from) - sharedDepth(b, from));
    return new Set(new Map(named.map(([folder, unit]) => [basename(folder), unit])).values());
  };
  for (const [folder, unit] of packages) unit.imports = importsOf(folder, unit.text);
  return mains.map(([file, mainText]) => {
    const folder = dirname(file);
    const text = mainText + (packages.get(folder)?.text ?? '');
    const isAlone = mains.every(([other]) => other === file || dirname(other) !== folder);
    return {
      file,
      path: isAlone ? folder : file,
      ownText: text,
      texts: textsFrom({ text, imports: importsOf(folder, text) }),
    };
  });
}

/** The number of names with which two paths begin alike. */
export function sharedDepth(a: string, b: string): number {
  const [ofA, ofB] = [a.split(sep), b.split(sep)];
  const differs = ofA.findIndex((name, at) => name !== ofB[at]);
  return differs < 0 ? ofA.length : differs;
}

/** What tells a program from the helpers that import it in turn: it exports no value, or else it calls something when it starts. */
const SIGNS_OF_MAIN: readonly ((unit: Unit) => boolean)[] = [
  ({ text }) => !/^export (?!type |interface )|\bexports\b/m.test(text),
  ({ text }) => /^(await |void |new )?[\w.]{1,80}\(/m.test(text),
];

/** The scripts that no other one imports. Of scripts that only import each other, these are the likeliest ones. */
function mainsAmong(units: readonly Unit[]): Set<Unit> {
  const importers = new Map(units.map((unit): [Unit, Unit[]] => [unit, []]));
  for (const unit of units) for (const imported of unit.imports) importers.get(imported)?.push(unit);
  const [mains, settled] = [new Set<Unit>(), new Set<Unit>()];
  for (const unit of units) {
    if (settled.has(unit)) continue;
    const [below, above] = [reachedFrom(unit), [...reachedFrom(unit, (each) => importers.get(each) ?? [])]];
    for (const each of below) settled.add(each);
    if (!above.every((each) => below.has(each))) continue;
    const sign = SIGNS_OF_MAIN.find((each) => above.some(each));
    for (const each of sign === undefined ? above : above.filter(sign)) mains.add(each);
  }
  return mains;
}

/** A script is a program if it is no other one's library, and it reads its standard input or leaves that to a library. */
function scripts(sources: ReadonlyMap<string, string>): Program[] {
  const units = [...sources].flatMap(([file, text]) =>
    SCRIPT.test(file) ? [{ file, text, imports: new Set<Unit>() }] : [],
  );
  const byStem = new Map(units.map((unit) => [unit.file.replace(SCRIPT, ''), unit]));
  const usesOutside = new Set<Unit>();
  for (const unit of units) {
    for (const stem of importedStems(unit.file, unit.text)) {
      const imported = byStem.get(stem) ?? byStem.get(join(stem, 'index'));
      if (imported === undefined) usesOutside.add(unit);
      else unit.imports.add(imported);
    }
  }
  const mains = mainsAmong(units);
  return units.flatMap((unit) => {
    const texts = mains.has(unit) ? textsFrom(unit) : [];
    const reads = texts.some(
      (text) => usesOutside.has(unit) || /stdin|of console\)|maelstrom[\w/-]{0,40}['"]/.test(text),
    );
    return reads ? [{ file: unit.file, path: unit.file, ownText: unit.text, texts }] : [];
  });
}

/** The files that a script imports by relative paths, without their extensions. */
function importedStems(file: string, text: string): string[] {
  const imports = [...text.matchAll(/(?:from|import|require) ?\(?['"](\.[^'"\n]{0,200})['"]/g)];
  return imports.map(([, way = '']) => resolve(dirname(file), way).replace(SCRIPT, ''));
}

const ENDINGS = ['', '/index'].flatMap((name) =>
  ['', '.ts', '.js', '.mts', '.mjs', '.cts', '.cjs'].map((end) => name + end),
);

/** The nearest folder that holds a script and the files that it imports. Challenges share files above their own folders. */
export function folderAround(script: string): string {
  const files = new Set([script]);
  let folder = dirname(script);
  for (const file of files) {
    while (relative(folder, file).startsWith(`..${sep}`)) folder = dirname(folder);
    for (const path of importedStems(file, readSource(file)).flatMap((stem) => ENDINGS.map((end) => stem + end))) {
      if (readSource(path) !== '') files.add(path);
    }
  }
  return folder;
}
