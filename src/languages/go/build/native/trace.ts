/** A traced build records statements and variables. It gives no verdict. */

import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { filesBelow } from '../../../../base/files-below.ts';
import { packagePath } from '../../../../base/package-path.ts';
import type { GoTarget } from '../go-target.ts';

const TOOL_MS_MAX = 60_000;

export function tracedFiles(target: GoTarget): readonly string[] | undefined {
  return target.kind === 'originals' ? target.traced : undefined;
}

export function traceSources(part: 'tool' | 'node' | '.'): [path: string, text: string][] {
  const folder = packagePath('src', 'languages', 'go', 'guest-trace', part);
  return filesBelow(folder).map((path) => [path, readFileSync(join(folder, path), 'utf8')]);
}

/** Marks the statements in the prepared copies. A file has the same number in all programs of a test. */
export function markStatements(
  tool: string,
  { target, workFolder }: { target: GoTarget; workFolder: string },
  copies: Readonly<Record<string, string>>,
): void {
  const files = tracedFiles(target) ?? [];
  const ofTester = filesBelow(target.root).filter((path) => path.endsWith('.go') && !files.includes(path));
  const called = ofTester.flatMap(
    (path) => readFileSync(join(target.root, path), 'utf8').match(/\b[A-Z]\w*(?=[(),])/g) ?? [],
  );
  const args = files.flatMap((path, number) => {
    const copy = copies[join(target.root, path)];
    return copy ? [String(number), path, copy] : [];
  });
  // The files of the cache are not executable.
  const program = join(workFolder, 'trace');
  writeFileSync(program, readFileSync(tool), { mode: 0o700 });
  execFileSync(program, args, { input: ` ${[...new Set(called)].join(' ')} `, env: {}, timeout: TOOL_MS_MAX });
}
