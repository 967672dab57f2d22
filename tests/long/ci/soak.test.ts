import { spawnSync } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { chooseTargets } from '../../../scripts/soak/choose-targets.mjs';
import { correctDesigns } from '../../../scripts/soak/designs.mjs';
import { soak } from '../../../scripts/soak/soak.mjs';
import { SoakReport } from '../../../scripts/soak/soak-report.mjs';
import { packagePath } from '../../../src/base/package-path.ts';
import { PARTS } from '../../../src/labs/registry.ts';
import { folderWith } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';

const designs = await correctDesigns();
const shell = (line: string) => spawnSync(line, { shell: true, encoding: 'utf8' });

/** A correct Raft fails this test with about one seed in three. */
const UNFAIR = `import assert from 'node:assert/strict';
import { scenario } from 'labs/scenario';

scenario('raft/election/unfair', async (cluster) => {
  assert.notEqual(await cluster.leader(), cluster.servers[0], 'server 0 leads');
});`;

test('the soak reports a planted false alarm, and its command replays the failure', async () => {
  process.chdir(folderWith({ 'unfair.scenario.ts': UNFAIR }));
  onTestFinished(() => process.chdir(packagePath()));
  symlinkSync(packagePath('bin'), 'bin');
  const targets = chooseTargets(designs, { parts: ['2A'], design: /^labs$/, test: /unfair/ }, 'designs');
  const report = new SoakReport(targets);
  const printed: string[] = [];
  let runs = 0;
  function onRun(target, result) {
    runs++;
    printed.push(...report.add(target, result));
  }
  await soak(targets, { jobs: 2, isOver: () => runs >= 60, onRun });

  expect(report.hasPassed).toBe(false);
  expect(printed.length).toBeLessThan(runs);
  expect(report.summary()).toContain(`Runs: ${runs - printed.length} passed, ${printed.length} failed, 0 without`);
  const [heading, replay] = printed[0].split('\n');
  expect(heading).toMatch(/^FAIL raft\/election\/unfair with labs: .*server 0 leads/);
  expect(shell(replay)).toMatchObject({ status: 1, stdout: expect.stringContaining('server 0 leads') });
});

test('the command ends with a count of its runs and of its rewrites', () => {
  const { status, stdout, stderr } = shell('node scripts/soak.mjs 2A --design labs -t search -j 1 --minutes 0.02');
  expect(stdout, stderr).toMatch(/^raft\/election: labs ([1-9]\d*)\nRuns: \1 passed, 0 failed, 0 without a verdict\n/);
  expect(stdout).toMatch(/\ntypescript: \d+ correct, .*\nRewrites: [1-9]\d* passed, 0 failed, 0 given up\n$/);
  expect(status).toBe(0);
});

test.skipIf(!hasGo())('a whole soak has every design and every part', () => {
  const targets = chooseTargets(designs, { parts: [] }, folderWith({}));
  expect(new Set(targets.map(({ design }) => design))).toEqual(new Set(designs));
  expect(new Set(targets.map(({ part }) => part))).toEqual(new Set(PARTS.map(({ name }) => name)));
});
