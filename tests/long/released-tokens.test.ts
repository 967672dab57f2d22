import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { findToolchain } from '../../src/submission/go/toolchain.ts';
import { labs } from '../cli/labs.ts';
import { hasGo } from '../go/has-go.ts';
import { oldData } from '../old-data.ts';

const installedGo = hasGo() ? findToolchain().version : undefined;

describe.each([
  ['0.2.0', 'ac786471'],
  ['0.3.0', 'ef122b86'],
  ['0.4.0', '8ab10a49'],
])('in %s', (_, commit) => {
  /** The folder has the references as they were in the release. */
  const cwd = join(oldData(), commit);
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
