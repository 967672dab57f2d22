import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { EXIT } from '../../src/base/errors.ts';
import { packagePath } from '../../src/base/package-path.ts';
import { LABELS } from '../../src/report/test-line.ts';
import { cliPage } from './cli-page.ts';
import { configPage } from './config-page.ts';
import { plantedBugsPage } from './planted-bugs-page.ts';
import { rulesPage } from './rules-page.ts';

const read = (path: string) => readFileSync(packagePath('docs', path), 'utf8');

test.each([
  ['docs/reference/cli.md', cliPage],
  ['docs/reference/config.md', configPage],
  ['docs/reference/rules.md', rulesPage],
  ['reference/planted-bugs/README.md', plantedBugsPage],
])('%s is up to date; `npm run manual` writes it', async (path, generate) => {
  await expect(generate()).toMatchFileSnapshot(packagePath(path));
});

test('the troubleshooting page has a row for every status, finding and exit code', () => {
  const rows = [
    ...Object.entries(LABELS).map(([status, label]) => `| \`${label}\` | \`${status}\` |`),
    '| `warning` |',
    ...Object.values(EXIT).map((code) => `| ${code} |`),
  ];
  expect(rows.filter((row) => !read('troubleshooting.md').includes(`\n${row}`))).toEqual([]);
});
