import { existsSync } from 'node:fs';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { foldersAbove } from '../../../base/folders-above.ts';
import { isInPackage, isOutside, shownPath } from '../../../base/paths.ts';
import { shownText } from '../../../base/shown-text.ts';
import { asSettings, readSettings, type Settings } from '../../../runner/config/read-settings.ts';
import type { Grading } from '../../../runner/submission/submission.ts';
import { type PackageLookup, packageOf } from './npm-packages.ts';

/**
 * The part of a student's tsconfig.json that a build follows. esbuild could read the file itself, but it would also follow the
 * settings that change what code means.
 */
export interface Tsconfig {
  /** The settings that resolve imports. They are absolute, and lead only into the submission. */
  resolving: { baseUrl?: string; paths: Record<string, string[]> };
  /** The files that were read or looked for. */
  inputs: string[];
  /** A sentence for each setting with which `tsc` would make a different program. */
  notes: string[];
  /** In grading, the packages with a base that the student has declared and the course lacks, as `name@range`. */
  unoffered: string[];
}

interface Surroundings {
  /** The folder of everything that was handed in; absent: the files may be anywhere. */
  top?: string | undefined;
  grading?: (Grading & { lookup: PackageLookup }) | undefined;
}

/** No project has a longer chain of `extends`, unless the chain is a cycle. */
const FILES_MAX = 20;

const IGNORED: readonly (readonly [
  option: string,
  differs: (value: unknown, all: Settings) => boolean,
  instead: string,
])[] = [
  [
    'useDefineForClassFields',
    (value) => value === false,
    'class fields are initialized before the constructor’s parameter properties',
  ],
  [
    'target',
    (value, all) => /^es([356]|201\d|202[01])$/i.test(`${value}`) && all.useDefineForClassFields === undefined,
    'class fields work as in ES2022, and are initialized before the constructor’s parameter properties',
  ],
  ['experimentalDecorators', Boolean, 'decorators are the standard ones'],
  ['emitDecoratorMetadata', Boolean, 'decorators get no metadata about types'],
  ['rootDirs', Boolean, 'a relative import starts at the importing file'],
  ['moduleSuffixes', Boolean, 'an import must name the whole file'],
  ['customConditions', Boolean, 'packages give their exports for browsers'],
];

/**
 * Reads the nearest tsconfig.json or jsconfig.json above a module.
 *
 * @param root the folder that imports must not leave.
 */
export function readTsconfig(module: string, root: string, { top, grading }: Surroundings = {}): Tsconfig {
  const ofCourse = grading?.packages && join(grading.packages, 'node_modules');
  const isVisible = (path: string) =>
    top === undefined || [top, ofCourse].some((each) => each && !isOutside(each, path));
  const unoffered: string[] = [];
  const inputs: string[] = [];
  const notes: string[] = [];
  /** Option → its value, and the file that has set it. */
  const options = new Map<string, { value: unknown; file: string }>();
  let filesLeft = FILES_MAX;

  function firstOf(candidates: string[]): string | undefined {
    for (const path of candidates.filter((each) => each.endsWith('.json') && isVisible(each))) {
      inputs.push(path);
      if (existsSync(path)) return path;
    }
    return undefined;
  }

  /** In grading, the student's packages are those of the course. */
  function findBase(name: string, file: string): string | undefined {
    if (grading === undefined || isPath(name) || isInPackage(file)) return firstOf(placesOfBase(name, file));
    const inPackage = packageOf(name);
    const declared = grading.lookup.declaredRange(inPackage, file);
    const offered = grading.lookup.offeredAs(inPackage, declared);
    if (ofCourse && offered) return firstOf(filesAt(join(ofCourse, offered + name.slice(inPackage.length))));
    const base = firstOf(placesOfBase(name, file));
    if (base === undefined && declared !== undefined) unoffered.push(`${inPackage}@${declared}`);
    return base;
  }

  function read(file: string): void {
    const settings = readSettings(file);
    if (settings === undefined) notes.push(`labs ignores ${shownPath(file)}, which is not valid JSON`);
    if (settings?.references !== undefined && settings.compilerOptions === undefined)
      notes.push(
        `labs ignores "references" in ${shownPath(file)}: put "paths" into this file, or into one that it extends`,
      );
    for (const name of stringsIn(settings?.extends)) {
      if (filesLeft-- <= 0) break;
      const base = findBase(name, file);
      if (base === undefined) notes.push(`${shownPath(file)} extends '${shownText(name)}', which labs cannot find`);
      else read(base);
    }
    for (const [name, value] of Object.entries(asSettings(settings?.compilerOptions)))
      options.set(name, { value, file });
  }

  const nearest = firstOf(
    foldersAbove(module).flatMap((folder) => ['ts', 'js'].map((kind) => join(folder, `${kind}config.json`))),
  );
  if (nearest === undefined) return { resolving: { paths: {} }, inputs, notes, unoffered };
  read(nearest);

  const values: Settings = Object.fromEntries([...options].map(([name, { value }]) => [name, value]));
  const fileOf = (name: string) => options.get(name)?.file ?? nearest;
  for (const [name, differs, instead] of IGNORED)
    if (differs(values[name], values)) notes.push(`labs ignores "${name}" in ${shownPath(fileOf(name))}: ${instead}`);

  const absolute = (folder: string, path: string) =>
    resolve(
      folder,
      path.replace(/^\$\{configDir\}/, () => dirname(nearest)),
    );
  const [baseUrl] = stringsIn(values.baseUrl).map((path) => absolute(dirname(fileOf('baseUrl')), path));
  const paths = Object.entries(asSettings(values.paths)).map(([pattern, targets]) => [
    pattern,
    stringsIn(targets)
      .map((target) => absolute(baseUrl ?? dirname(fileOf('paths')), target))
      .filter((target) => !isOutside(root, target)),
  ]);
  const inside = baseUrl !== undefined && !isOutside(root, baseUrl) && { baseUrl };
  return { resolving: { ...inside, paths: Object.fromEntries(paths) }, inputs, notes, unoffered };
}

/** The places at which an import is looked for because of these settings. */
export function aliasedPlaces({ baseUrl, paths }: Tsconfig['resolving'], path: string): string[] {
  const places = Object.entries(paths).flatMap(([pattern, targets]) => {
    const [start = '', end] = pattern.split('*');
    if (end === undefined) return path === start ? targets : [];
    if (!path.startsWith(start) || !path.endsWith(end)) return [];
    return targets.map((target) => target.replace('*', () => path.slice(start.length, path.length - end.length)));
  });
  return baseUrl === undefined ? places : [...places, join(baseUrl, path)];
}

function placesOfBase(name: string, file: string): string[] {
  const stems = isPath(name)
    ? [resolve(dirname(file), name)]
    : foldersAbove(file).map((each) => join(each, 'node_modules', name));
  return stems.flatMap(filesAt);
}

function filesAt(stem: string): string[] {
  return [stem, `${stem}.json`, join(stem, 'tsconfig.json')];
}

function isPath(name: string): boolean {
  return name.startsWith('.') || isAbsolute(name);
}

function stringsIn(value: unknown): string[] {
  return [value].flat().filter((each) => typeof each === 'string');
}
