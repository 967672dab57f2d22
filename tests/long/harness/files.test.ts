import { execFileSync } from 'node:child_process';
import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { findToolchain } from '../../../src/languages/go/build/toolchain.ts';
import { labs } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';

const cwd = packagePath('tests', 'go', 'files');
const ROUNDS = process.env.LABS_FILE_ROUNDS ?? '100';
/** Root has every permission, and the user of the simulated machine has not. */
const USER = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : {};

const resultsIn = (output: string) =>
  output.split('\n').filter((line) => !/^(ok|PASS|labs)\b/.test(line) && line !== '');

test.skipIf(!hasGo() || process.platform !== 'linux')(
  'drawn calls of package os give the results of Linux',
  async () => {
    const folder = mkdtempSync('/tmp/labs-files-');
    onTestFinished(() => rmSync(folder, { recursive: true }));
    chmodSync(folder, 0o755);
    const binary = join(folder, 'files.test');
    execFileSync('go', ['test', '-c', '-o', binary], { cwd, env: findToolchain().environment });
    const real = execFileSync(binary, ['-rounds', ROUNDS], { ...USER, cwd: folder, env: {}, maxBuffer: 2 ** 28 });
    const { stdout, stderr } = await labs(['go', 'test', '-machine=wasm', '-jobs', '1', '-rounds', ROUNDS], { cwd });
    expect(resultsIn(`${real}`).length).toBeGreaterThan(90 * Number(ROUNDS));
    expect(resultsIn(stdout), stderr).toEqual(resultsIn(`${real}`));
  },
);
