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

const NOBODY_ACCUSED = /^([1-9]\d*) of (\d+) runs pass; 0 of them are accused or stopped\n$/;

/** Every run must pass, except one run of each test in `tooSlow`, which must fail for its speed. */
export async function expectNobodyAccused(args: string[], tooSlow: string[] = []) {
  const { stdout, stderr } = await tryRules(...args);
  expect(stdout, stdout + stderr).toMatch(NOBODY_ACCUSED);
  const [, passing, all] = NOBODY_ACCUSED.exec(stdout);
  expect(stderr.match(/^[^@\s]+(?=@\S+ does not pass: .* take too long)/gm) ?? []).toEqual(tooSlow);
  expect(all - passing, stderr).toBe(tooSlow.length);
}
