import { spawn, spawnSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runTests } from '../../../src/api/run-tests.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { treeOf, usageOf } from '../../../src/base/sandbox/process-tree.ts';
import { reportSchema } from '../../../src/report/schema.ts';
import { folderWith, labs, reportedRuns } from '../../cli/labs.ts';
import { writeFiles } from '../../hand-ins.ts';
import { useOwnCache } from '../../own-cache.ts';
import { withRaft } from '../../pull-requests/repository.ts';
import { IMPORTS, scenarioFile, withReference } from '../../user-scenarios.ts';

useOwnCache();

const FIXTURES = packagePath('tests', 'fixtures', 'scenarios');

test('a student runs the example, writes a scenario, and edits its import', async () => {
  const cwd = folderWith({});
  const run = (...args) => labs(args, { cwd, env: { LABS_NO_CACHE: undefined, CI: '' } });
  await run('init', '.');
  withRaft(cwd);
  expect((await run('test', 'example.scenario.ts')).stdout).toContain('✓ scenarios: 1 of 1 pass');

  writeFiles(cwd, {
    'scenarios/index.ts': 'export const INDEX = 99;',
    'scenarios/mine.scenario.ts': `import { INDEX } from './index.ts'; ${scenarioFile('raft/log/mine', "assert.equal(await cluster.agree('x'), INDEX);")}`,
  });
  expect((await run('list', '2B')).stdout).toMatch(/23 points[\s\S]*2B\/mine +0 .*mine\.scenario\.ts:2/);
  const [{ failure }] = reportedRuns(await run('test', '2B/mine', '--reporter', 'json'));
  expect(failure.rootCause.lines).toMatchObject([{ file: 'scenarios/mine.scenario.ts', line: 3 }]);
  const explained = await run('explain', '2B/mine');
  expect(explained.stdout).toContain('mine.scenario.ts:3');
  expect(explained.stdout).not.toContain('failure depends on');

  writeFiles(cwd, { 'scenarios/index.ts': 'export const INDEX = 1;' });
  expect((await run('test', '2B/mine')).exitCode).toBe(0);
  expect((await run(...failure.replay.split(' ').slice(1))).stderr).toContain('has changed since the run was seen');

  cpSync(FIXTURES, join(cwd, 'typed'), { recursive: true });
  writeFiles(cwd, { 'typed/wrong.ts': scenarioFile('raft/log/wrong', 'cluster.clerk();') });
  const { stdout } = spawnSync(process.execPath, [packagePath('node_modules/typescript/bin/tsc')], {
    cwd,
    encoding: 'utf8',
  });
  expect(stdout.trim()).toMatch(/^typed\/wrong\.ts.*'clerk' does not exist on type 'RaftCluster'\.$/);

  writeFiles(cwd, { 'broken.scenario.ts': `${IMPORTS}scenario(;` });
  expect(await run('test', '2B')).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('broken.scenario.ts:2'),
  });
  await expect(runTests('2B', { cwd })).rejects.toThrow('broken.scenario.ts:2');
});

test('runTests returns the report, with the explanation and a replay command, and the run can be shrunk', async () => {
  const cwd = withReference('labs', { bug: 'commit-old-term' });
  cpSync(join(FIXTURES, 'figure-8.scenario.ts'), join(cwd, 'figure-8.scenario.ts'));
  const { exitCode, text, ...report } = await runTests('figure-8.scenario.ts', { cwd, seeds: 1, jobs: 1 });
  const [{ failure }] = reportSchema.parse(report).parts[0].tests;
  expect(exitCode).toBe(1);
  for (const words of [failure.replay, failure.scenario.text, failure.rootCause.mistake]) expect(text).toContain(words);
  const shrunk = await labs(['shrink', '2C/paper-figure-8', '--runs', '15', '--output', 'small.json'], { cwd });
  expect(shrunk.exitCode).toBe(1);
  expect(reportedRuns(await labs(['replay', 'small.json', '--reporter', 'json'], { cwd }))).toMatchObject([
    { failure: { property: failure.property } },
  ]);
});

test('runTests stops at its signal', async () => {
  const running = runTests('2C', {
    cwd: withReference('labs'),
    seeds: 1_000,
    jobs: 1,
    signal: AbortSignal.timeout(500),
  });
  await expect(running).rejects.toMatchObject({ name: 'TimeoutError' });
});

test.skipIf(process.platform !== 'linux')('runTests ends with a caller that is killed', async () => {
  const script = `(await import(process.argv[1])).runTests('2C', { seeds: 1000, jobs: 1 })`;
  const caller = spawn(
    process.execPath,
    ['--input-type=module', '-e', script, packagePath('dist', 'api', 'run-tests.js')],
    { cwd: withReference('labs') },
  );
  await expect.poll(() => treeOf(caller.pid).length).toBeGreaterThan(2);
  const started = treeOf(caller.pid);
  caller.kill('SIGKILL');
  await expect.poll(() => usageOf(caller.pid, started).processes).toBe(0);
});
