import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import { LabsError } from '../../../base/errors.ts';
import { packagePath } from '../../../base/package-path.ts';
import { shownPath } from '../../../base/paths.ts';
import { fileAt } from '../../../runner/submission/file-at.ts';
import { folderTree } from '../../../runner/submission/folder-tree.ts';
import { chooseProgram } from '../../../runner/submission/glomers/choose-program.ts';
import { findPrograms } from '../../../runner/submission/glomers/find-programs.ts';
import { LAB_ENTRIES } from '../../../runner/submission/lab-entries.ts';
import { orNothing } from '../../../runner/submission/or-nothing.ts';
import { codeIn, stubDigest } from '../../../runner/submission/stub-digest.ts';
import type { LabEntry } from '../../../testkit/lab-test/lab-entry.ts';

/** Words that a compiler adds for CommonJS, class fields and the extensions of imports. */
const OF_COMPILER =
  'use strict Object defineProperty exports __esModule value true const require void 0 enumerable configurable writable js';

type Lab = Pick<LabEntry, 'name' | 'stubs'>;

/** Tells whether a lab's module is still as `labs init` wrote it. A lecturer's lab may have further stubs beside the module. */
export function isStub(path: string, { name, stubs }: Lab): boolean {
  const { [`${name}.ts`]: main, ...others } = stubs ?? { [`${name}.ts`]: stubDigest(stubPath(name)) };
  const isSame = (file: string, digest: string | undefined): boolean => Boolean(digest) && stubDigest(file) === digest;
  const scripts = Object.entries(others).filter(([way]) => !way.endsWith('.go'));
  return isSame(path, main) && scripts.every(([way, digest]) => isSame(join(dirname(path), way), digest));
}

const REEXPORT = /export\s*(?:\{[^}]*\}|\*)\s*from\s*['"](?:\.\/)?([^'"]+)['"];?/g;

/** The files whose exports a module passes on; empty if it has any code of its own. */
export function reexportedBy(path: string): string[] {
  const code = codeIn(path) ?? '';
  if (code.replaceAll(REEXPORT, '').trim() !== '') return [];
  return [...new Set([...code.matchAll(REEXPORT)].flatMap(([, file]) => file ?? []))];
}

/**
 * Tells whether a module is more than a lab's stub, or the JavaScript that was compiled from it. That output depends on the
 * compiler's settings, but it declares the stub's functions and classes, and has no name of its own.
 */
export function mayBeSolution(path: string, lab: Lab): boolean {
  if (!path.endsWith('js')) return !isStub(path, lab);
  const [code, stub] = [path, stubPath(lab.name)].map(codeIn);
  if (code === undefined || stub === undefined) return true;
  const known = new Set(wordsIn(`${stub} ${OF_COMPILER}`));
  const declarations = stub.match(/\b(function|class) \w+/g) ?? [];
  return wordsIn(code).some((word) => !known.has(word)) || declarations.some((each) => !code.includes(each));
}

function stubPath(lab: string): string {
  return packagePath('templates', 'workspace', `${lab}.ts`);
}

/** In CommonJS, the compiler calls an imported module `raft_1` or `raft_ts_1`. */
function wordsIn(code: string): string[] {
  return (code.match(/\w+/g) ?? []).map((word) => word.replace(/(_[jt]s)?_1$/, ''));
}

const ELSEWHERE = 'If your code is in another folder, run labs there, or name it with --submission DIR';

const EXTENSIONS = ['.ts', '.mts', '.js', '.mjs'] as const;

/** The possible places of a lab's module, relative to the submission's folder, in the order of the search. */
export function usualPlaces(name: string): string[] {
  return ['', 'src/'].flatMap((inside) =>
    [name, `${name}/index`, `${name}/${name}`].flatMap((stem) =>
      EXTENSIONS.map((extension) => inside + stem + extension),
    ),
  );
}

/**
 * The absolute path of a lab's module in a submission.
 *
 * @param folder the submission's folder.
 * @param configured the file that the config names for the lab, relative to the folder; absent: by convention.
 * @throws LabsError when the folder or the module does not exist.
 */
export function locateEntry(folder: string, entry: LabEntry, configured: string | undefined): string {
  const root = resolve(folder);
  requireFolder(root);
  if (entry.standalone && configured === undefined) return chooseProgram(entry, findPrograms(root), root).file;
  const path =
    configured === undefined ? conventionalModule(root, entry.name, entry.stubs) : fileAt(join(root, configured));
  if (path !== undefined) return path;
  const shown = shownPath(root);
  throw new LabsError(
    'no-entry',
    `${shown === '.' ? 'the current folder' : shown} has no module for the lab '${entry.name}'`,
    {
      hint:
        configured === undefined
          ? adviceOnAbsentModule(root, entry)
          : `grading.config.json names ${configured}, which is not a file`,
    },
  );
}

function adviceOnAbsentModule(root: string, entry: LabEntry): string {
  const { name, exports } = entry;
  const [other] = changedModules(root, entry);
  if (other !== undefined)
    return `there is one in ${shownPath(dirname(other))}: name that folder with "submission" in grading.config.json, or with --submission`;
  const hasCode = LAB_ENTRIES.some((lab) => conventionalModule(root, lab.name) !== undefined);
  return `expected ${name}.ts (or src/${name}.ts, or ${name}/index.ts) that exports ${exports.join(' and ')}; \`labs init\` writes one${hasCode ? '' : `. ${ELSEWHERE}`}`;
}

/** The absolute paths of a lab's changed modules anywhere below a folder. */
export function changedModules(folder: string, { name, exports, stubs }: LabEntry): string[] {
  const places = usualPlaces(name);
  return folderTree(folder)
    .files.filter((path) => {
      const way = path.slice(folder.length).replaceAll(sep, '/').toLowerCase();
      if (!places.some((place) => way.endsWith(`/${place}`))) return false;
      const text = orNothing(() => readFileSync(path, 'utf8')) ?? '';
      const hasExports = /\bexport \*/.test(text) || exports.every((each) => text.includes(each));
      return hasExports && mayBeSolution(path, { name, stubs });
    })
    .sort();
}

/** The absolute path of a lab's module at one of the usual places; undefined when there is none. A stub counts only if it is alone. */
export function conventionalModule(folder: string, name: string, stubs?: LabEntry['stubs']): string | undefined {
  let stub: string | undefined;
  for (const place of usualPlaces(name)) {
    const path = fileAt(join(resolve(folder), place));
    if (path !== undefined && mayBeSolution(path, { name, stubs })) return path;
    stub ??= path;
  }
  return stub;
}

function requireFolder(root: string): void {
  if (!existsSync(root)) {
    throw new LabsError('no-submission', `there is no folder ${shownPath(root)}`, {
      hint: 'name the folder with your code: --submission DIR, or "submission" in grading.config.json',
    });
  }
  if (!statSync(root).isDirectory()) {
    throw new LabsError('no-submission', `${shownPath(root)} is a file, not a folder`, {
      hint: 'a submission is a folder with one module per lab',
    });
  }
  if (readdirSync(root).length === 0) {
    throw new LabsError('empty-submission', `${shownPath(root)} is an empty folder`, {
      hint: `\`labs init DIR\` writes a workspace in TypeScript. ${ELSEWHERE}`,
    });
  }
}
