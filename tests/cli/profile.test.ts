import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../src/base/package-path.ts';
import { folderWith, labs } from './labs.ts';

test('with LABS_PROFILE, a worker leaves a CPU profile of its runs', async () => {
  const folder = folderWith({});
  // A profile has samples, which may miss a short function. Half of them are in the simulation's loop.
  const args = ['test', 'raft/election/initial-election', '--seeds', '20', '--jobs', '1', '--no-cached-results'];
  const { exitCode } = await labs(args, { cwd: packagePath('reference', 'labs'), env: { LABS_PROFILE: folder } });
  expect(exitCode).toBe(0);
  const [name = ''] = readdirSync(folder).filter((file) => file.endsWith('.0.001.cpuprofile'));
  expect(readFileSync(join(folder, name), 'utf8')).toContain('"functionName":"#loop"');
});
