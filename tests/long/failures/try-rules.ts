import { execFile } from 'node:child_process';
import { expect } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';

export function tryRules(...args: string[]) {
  return new Promise((resolve) =>
    execFile(process.execPath, ['scripts/try-rules.mjs', ...args], { cwd: packagePath() }, (error, stdout, stderr) =>
      resolve({ status: error === null ? 0 : error.code, stdout, stderr }),
    ),
  );
}

export async function expectNobodyAccused(args: string[]) {
  const { stdout, stderr } = await tryRules(...args);
  expect(stdout, stdout + stderr).toMatch(/^([1-9]\d*) of \1 runs pass; 0 of them are accused or stopped\n$/);
}
