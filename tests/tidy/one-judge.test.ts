import { spawnSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../src/base/package-path.ts';
import { folderWith } from '../cli/labs.ts';

const REFUSED = [
  "use({ ...run, status: 'passed' });",
  "use({ seed: 1, ...run, failure: null, status: 'passed' });",
  'use({ ...run, status });',
  "run.status = 'passed';",
];
const ALLOWED = [
  "use({ ...EMPTY_RUN, status: 'passed' });",
  'use({ ...run, durationMs: 0 });',
  "use(run.status === 'passed');",
];

test('the linter lets only src/runner/verdict change the status of a run', () => {
  const lines = [...REFUSED, ...ALLOWED];
  const code = lines.join('\n');
  const cwd = folderWith({ 'src/report/sample.ts': code, 'src/runner/verdict/sample.ts': code });
  for (const name of ['biome.json', 'lint']) cpSync(packagePath(name), join(cwd, name), { recursive: true });
  const biome = packagePath('node_modules', '@biomejs', 'biome', 'bin', 'biome');
  const args = [biome, 'lint', '--vcs-enabled=false', '--reporter=github', 'src'];
  const { stdout, stderr, status } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
  const errors = stdout.matchAll(
    /^::error .*file=.*?(\w+).sample\.ts,line=(\d+),.*::Only src\/runner\/verdict changes/gm,
  );
  const refused = [...errors].map(([, folder, line]) => [folder, lines[Number(line) - 1]]);
  expect(refused, stdout + stderr).toEqual(REFUSED.map((line) => ['report', line]));
  expect(status).toBe(1);
});
