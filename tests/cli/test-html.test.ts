import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { EDITION } from '../../src/base/edition.ts';
import { buggyReference, votesTwice } from '../scenario/search/buggy.ts';
import { labs } from './in-process.ts';
import { folderWith, withoutNotes } from './labs.ts';

test('labs test --html writes a page for each test that failed, once', async () => {
  const folder = join(folderWith({}), 'pages');
  const name = `2A-two-candidates@1v${EDITION}.html`;
  const tests = ['2A/two-candidates', '2A/initial-election'];
  const args = ['test', ...tests, '--seeds', '2', '--submission', buggyReference(votesTwice), '--html', folder];
  const { exitCode, stderr } = await labs(args);
  expect(exitCode, stderr).toBe(1);
  expect(withoutNotes(stderr).trim().split('\n')).toEqual([
    expect.stringMatching(/^first failure: 2A\/two-candidates: /),
    `see it fail: ${join(folder, name)}`,
  ]);
  expect(readdirSync(folder)).toEqual([name]);
  expect(readFileSync(join(folder, name), 'utf8')).toContain('voted for two candidates');
});
