import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { changeFiles } from '../../bench/change-files.mjs';
import { packagePath } from '../../src/base/package-path.ts';
import { labs } from '../cli/in-process.ts';

/** The changes of {@link changeFiles}, with paths below `src`. */
export type Changes = Record<string, string | readonly [find: string, replace: string, ...more: string[]] | null>;

/** Copies the Go reference, changes the copy, and returns its folder `src`. */
export function changedReference(changes: Changes, layout: 'until 2024' | 'since 2025' = 'until 2024'): string {
  const src = join(mkdtempSync(join(tmpdir(), 'labs-go-')), 'src');
  if (layout === 'until 2024') cpSync(packagePath('reference', 'go', 'src'), src, { recursive: true });
  else execFileSync(process.execPath, [packagePath('scripts', 'go-since-2025.mjs'), dirname(src)]);
  changeFiles(src, changes);
  return src;
}

export interface Result {
  status: string;
  digest: string;
  failure: { message: string; actual: string; stack: string[]; hint: string } | null;
}

/** The result of `labs test` for one test and one seed. @throws the command's message when the test does not run. */
export async function resultIn(
  cwd: string,
  args: readonly string[],
  env: Record<string, string> = {},
): Promise<Result> {
  const command = ['test', ...args, '--seeds', '1', '--no-race', '--reporter', 'json'];
  const { stdout, stderr } = await labs(command, { cwd, env });
  const result: Result | undefined = JSON.parse(stdout || '{}').parts?.[0]?.tests[0];
  if (result === undefined || result.status === 'build-error') throw new Error(stderr + stdout);
  return result;
}
