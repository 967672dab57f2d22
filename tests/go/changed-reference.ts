import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';
import { packagePath } from '../../src/base/package-path.ts';

/** Path below `src` → the file's new text, or texts in it, each followed by what replaces it; null removes a file or a folder. */
export type Changes = Record<string, string | readonly [find: string, replace: string, ...more: string[]] | null>;

/** Copies the Go reference, changes the copy, and returns its folder `src`. */
export function changedReference(changes: Changes): string {
  const src = join(mkdtempSync(join(tmpdir(), 'labs-go-')), 'src');
  cpSync(packagePath('reference', 'go', 'src'), src, { recursive: true });
  for (const [file, change] of Object.entries(changes)) {
    const path = join(src, file);
    mkdirSync(dirname(path), { recursive: true });
    if (change === null) rmSync(path, { recursive: true });
    else if (typeof change === 'string') writeFileSync(path, change);
    else {
      let text = readFileSync(path, 'utf8');
      for (let at = 0; at < change.length; at += 2) {
        expect(text).toContain(change[at]);
        text = text.replaceAll(change[at]!, change[at + 1]!);
      }
      writeFileSync(path, text);
    }
  }
  return src;
}

export interface Result {
  status: string;
  digest: string;
  failure: { message: string; actual: string; stack: string[]; hint: string } | null;
}

/** The result of `labs test` for one test and one seed. @throws the command's message when the test does not run. */
export function resultIn(cwd: string, args: readonly string[], env: NodeJS.ProcessEnv = {}): Result {
  const command = [packagePath('bin', 'labs.js'), 'test', ...args, '--seeds', '1', '--no-race', '--reporter', 'json'];
  const { stdout, stderr } = spawnSync(process.execPath, command, {
    cwd,
    env: { ...process.env, ...env },
    encoding: 'utf8',
  });
  const result: Result | undefined = JSON.parse(stdout || '{}').parts?.[0]?.tests[0];
  if (result === undefined || result.status === 'build-error') throw new Error(stderr + stdout);
  return result;
}
