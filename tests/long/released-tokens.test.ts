import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { findToolchain } from '../../src/submission/go/toolchain.ts';
import { labs } from '../cli/labs.ts';
import { hasGo } from '../go/has-go.ts';
import { oldData } from '../old-data.ts';

const installedGo = hasGo() ? findToolchain().version : undefined;
const folder = oldData();

describe.each([
  ['0.2.0', 'ac786471'],
  ['0.3.0', 'ef122b86'],
  ['0.4.0', '8ab10a49'],
  ['0.5.0', 'fcf94cb7'],
  ['0.5.0, with a handout of the staff', 'fcf94cb7/own-tests'],
  ['0.5.0, with tests that start processes', 'fcf94cb7/processes'],
])('in %s', (_, path) => {
  /** The folder has the references as they were in the release. */
  const cwd = join(folder, path);
  const tokens = readFileSync(join(cwd, 'tokens.txt'), 'utf8')
    .split('\n')
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => line.split('\t') as [token: string, status: string, digest: string, options: string]);

  for (const [token, status, digest, options] of tokens) {
    test(`${token} ${options} was the run that it is today`, async ({ skip }) => {
      const go = /--go (\S+)/.exec(options)?.[1];
      skip(go !== undefined && installedGo !== go, `needs exactly Go ${go}`);
      const { stdout, stderr } = await labs(['replay', token, ...options.split(' '), '--reporter', 'json'], { cwd });
      expect(stdout, stderr).not.toBe('');
      expect(JSON.parse(stdout).parts[0].tests[0]).toMatchObject({ status, digest });
    });
  }
});

test('labs go test prints the orders, numbers and times of 0.5.0 with Go 1.26.8', async ({ skip }) => {
  skip(installedGo !== '1.26.8', 'needs exactly Go 1.26.8');
  const cwd = join(folder, 'fcf94cb7', 'processes');
  const { stdout, stderr } = await labs('go test ./counter -v -run Chance -seed 2 -count 2 -jobs 1'.split(' '), {
    cwd,
  });
  expect(stdout, stderr).toBe(readFileSync(join(cwd, 'go-test.txt'), 'utf8'));
});
