import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { LocalExecutor } from '../../../../src/class/executors/local-executor.ts';
import type { UnitRun } from '../../../../src/class/record/journal-record.ts';
import { unitsOf } from '../../../../src/class/record/units.ts';
import { makeSpec } from '../../../../src/class/run/make-spec.ts';
import { loadConfig } from '../../../../src/runner/config/load-config.ts';
import { folderWith } from '../../../cli/labs.ts';
import { SPEC } from '../grades/small-class.ts';

test('units run as the tests that the course of their class has under these numbers', async () => {
  const config = loadConfig(packagePath(), { course: '2026' });
  const spec = makeSpec({ config, parts: ['3A'], host: 'vm', secret: undefined });
  const folderOf = () => packagePath('reference', 'labs');
  const executor = new LocalExecutor({ spec, folderOf, jobs: 1, isolation: undefined });
  const runs: UnitRun[] = [];
  const [unit] = unitsOf(spec, [{ digest: 'code' }]);
  await executor.run(unit === undefined ? [] : [unit], async ({ run }) => {
    runs.push(run);
  });
  expect(unit?.testId).toBe('3A/initial-election');
  expect(runs).toEqual([expect.objectContaining({ status: 'passed', peers: 3 })]);
});

test('code that does not build is not built again for the second run', async () => {
  const folder = folderWith({ 'raft.ts': 'export const first = ;' });
  const executor = new LocalExecutor({ spec: SPEC, folderOf: () => folder, jobs: 1, isolation: undefined });
  const reasons: unknown[] = [];
  const once = () =>
    executor.run(
      unitsOf(SPEC, [{ digest: 'code' }]).slice(0, 1),
      async ({ run }) => void reasons.push(run.failure?.actual),
    );
  await once();
  writeFileSync(join(folder, 'raft.ts'), 'export const second = ;');
  await once();
  expect(reasons).toEqual([expect.stringContaining('const first'), expect.stringContaining('const first')]);
});
