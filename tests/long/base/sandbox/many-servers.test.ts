import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { reportedRuns } from '../../../cli/labs.ts';
import { hasGo } from '../../../go/has-go.ts';

/** Each Go server has memory from its start, and this test has 27 beside its clients. */
test.skipIf(!hasGo())('a sandbox has room for the servers of nine groups', () => {
  const root = join(mkdtempSync(join(tmpdir(), 'labs-go-')), '6.5840');
  execFileSync(process.execPath, [packagePath('scripts', 'go-since-2025.mjs'), root]);
  const command = [packagePath('bin', 'labs.js'), 'test', '5A/many-join-leave-reliable', '--seeds', '1', '--no-race'];
  const { status, stdout, stderr } = spawnSync(process.execPath, [...command, '--host', 'process', '--reporter=json'], {
    cwd: join(root, 'src'),
    encoding: 'utf8',
  });
  expect(reportedRuns({ stdout, stderr })).toMatchObject([{ peers: 27 }]);
  expect(status, stdout).toBe(0);
});
