import { execFile } from 'node:child_process';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';

test('of 20 mechanical changes of Raft, the tests catch all that are not harmless', async () => {
  const args = [packagePath('scripts', 'plant-bugs.mjs'), 'raft', '--sample', '20'];
  const output = await new Promise<string>((resolve) => {
    execFile(process.execPath, args, (_error, stdout, stderr) => resolve(stdout + stderr));
  });
  expect(output.match(/^missed +\w+ [^:]+/gm), output).toBeNull();
  expect(output).toContain('caught: 14 of the 14 changes');
});
