import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { packagePath } from '../../base/package-path.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import { orNothing } from '../or-nothing.ts';

const STUB_BYTES_MAX = 100_000;
/** Words that a compiler adds for CommonJS, class fields and the extensions of imports. */
const OF_COMPILER =
  'use strict Object defineProperty exports __esModule value true const require void 0 enumerable configurable writable js';

type Lab = Pick<LabEntry, 'name' | 'stubs'>;

/** Tells whether a lab's module is still as `labs init` wrote it. A lecturer's lab may have further stubs beside the module. */
export function isStub(path: string, { name, stubs }: Lab): boolean {
  const { [`${name}.ts`]: main, ...others } = stubs ?? { [`${name}.ts`]: stubDigest(stubPath(name)) };
  const isSame = (file: string, digest: string | undefined): boolean => Boolean(digest) && stubDigest(file) === digest;
  return (
    isSame(path, main) && Object.entries(others).every(([way, digest]) => isSame(join(dirname(path), way), digest))
  );
}

/** Comments and formatting do not count. Empty for a file that cannot be a stub. */
export function stubDigest(path: string): string {
  const code = codeIn(path)?.replaceAll(/[\s;,'"]/g, '');
  return code === undefined ? '' : createHash('sha256').update(code).digest('hex');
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

/** A file without its line comments; undefined if it cannot be read, or is too large for a stub. */
function codeIn(path: string): string | undefined {
  const stats = orNothing(() => statSync(path));
  if (!stats?.isFile() || stats.size >= STUB_BYTES_MAX) return undefined;
  return orNothing(() => readFileSync(path, 'utf8').replaceAll(/\/\/.*/g, ''));
}

/** In CommonJS, the compiler calls an imported module `raft_1` or `raft_ts_1`. */
function wordsIn(code: string): string[] {
  return (code.match(/\w+/g) ?? []).map((word) => word.replace(/(_[jt]s)?_1$/, ''));
}
