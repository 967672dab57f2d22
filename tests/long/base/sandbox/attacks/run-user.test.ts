import { chmodSync, cpSync, existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { processesWith } from '../../../../../bench/process-tree.mjs';
import { packagePath } from '../../../../../src/base/package-path.ts';
import { whyNoNativeMachine } from '../../../../../src/languages/go/build/go-test/machines.ts';
import { cacheFolder } from '../../../../../src/runner/submission/cache.ts';
import { folderWith, labs } from '../../../../cli/labs.ts';
import { hasGo } from '../../../../go/has-go.ts';
import { exportNative, IS_ROOT, runAutograder, withoutBubblewrap } from '../../../../gradescope-container.ts';

const REAL = ['TestRealUser', 'TestRealFiles', 'TestRealLimits', 'TestRealDaemon'];
const CONFIG = {
  version: 1,
  handout: 'handout',
  studentFiles: ['guards/*.go'],
  seeds: 1,
  realClock: [...REAL, 'TestRealCrowd'],
};

function course(): string {
  const folder = folderWith({ 'grading.config.json': JSON.stringify(CONFIG) });
  cpSync(packagePath('tests', 'go', 'run-user'), join(folder, 'handout'), { recursive: true });
  return folder;
}

describe.skipIf(!hasGo() || !IS_ROOT || whyNoNativeMachine())('native tests without bubblewrap', () => {
  const submission = folderWith({ 'guards/guards.go': 'package guards\n\nconst solved = true\n' });

  describe('in an exported autograder', () => {
    const root = folderWith({ 'secret.txt': 'a secret of the staff' });
    const ofStaff = ['secret.txt', 'source/grading.config.json', 'source/handout/guards/guards_test.go'];
    const secrets = [...ofStaff.map((path) => join(root, path)), cacheFolder()];
    let graded: Awaited<ReturnType<typeof runAutograder>>;
    const resultOf = (name: string) => graded.results.tests.find((each) => each.name.includes(name));

    beforeAll(async () => {
      const cwd = course();
      const results = ['results.json', 'new.json'].map((name) => join(root, 'results', name));
      writeFileSync(join(cwd, 'handout', 'guards', 'secrets.txt'), secrets.join('\n'));
      writeFileSync(join(cwd, 'handout', 'guards', 'results.txt'), results.join('\n'));
      graded = await runAutograder(await exportNative(cwd), submission, { root, env: { LABS_COURSE_SECRET: 'ours' } });
      expect(secrets.filter(existsSync)).toEqual(secrets);
    });

    test.each(['TestVirtualUser', ...REAL])('%s finds itself confined', (name) => {
      expect(resultOf(name), graded.log).toMatchObject({ status: 'passed', extra_data: { machine: 'native' } });
      expect(resultOf(name).output.includes('real clock'), graded.log).toBe(REAL.includes(name));
    });

    test('daemons count towards the limits, and end with the test', () => {
      expect(resultOf('TestRealCrowd')).toMatchObject({ score: 0, output: expect.stringContaining('128 processes') });
      expect(processesWith('600.6824')).toEqual([]);
    });
  });

  const ci = (cwd: string, ...more: string[]) =>
    labs(['ci', '--submission', submission, '--machine', 'native', '--host', 'process', ...more], {
      cwd,
      env: withoutBubblewrap(),
    });

  test('are refused unless the staff allow them', async () => {
    expect(await ci(course())).toMatchObject({ exitCode: 2, stderr: expect.stringContaining('without bubblewrap') });
  });

  test.each(['handout', 'reports'])('are refused if other users can reach the %s', async (what) => {
    const folders = { handout: course(), reports: folderWith({}) };
    chmodSync(folders[what], 0o755);
    expect(await ci(folders.handout, '--allow-weaker-sandbox', '--reports', folders.reports)).toMatchObject({
      exitCode: 2,
      stderr: expect.stringContaining(`other users can reach ${folders[what]}`),
    });
  });
});
