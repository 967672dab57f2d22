import { cpSync } from 'node:fs';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { labs } from '../../cli/in-process.ts';
import { reportedRuns } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';
import { withReference } from '../../user-scenarios.ts';

/** Each file with the planted bug that it finds, and the property that this breaks. */
const BUGS = [
  ['figure-8', 'commit-old-term', 'state machine safety'],
  ['deposed-leader', 'kv-get-local', 'no stale reads'],
  ['lost-reply', 'shard-no-dedup-move', 'exactly once'],
  ['dead-worker', 'no-timeout', 're-execution'],
];
const FOUR = BUGS.map(([name]) => name);

async function runsOf(cwd, names, ...options) {
  cpSync(packagePath('tests', 'fixtures', 'scenarios'), cwd, { recursive: true });
  const files = names.map((name) => `${name}.scenario.ts`);
  return reportedRuns(
    await labs(['test', ...files, '--seeds', '1', '--jobs', '1', '--reporter', 'json', ...options], { cwd }),
  );
}

const outcomesOf = (runs) => runs.map(({ status, failure }) => failure ?? status);

test.for([
  ['2022', [...FOUR, 'others'], 8],
  ['2024', ['later-years'], 1],
  ['2026', ['later-years'], 3],
])('the reference passes the scenarios of %s', async ([year, names, count]) => {
  expect(outcomesOf(await runsOf(withReference('labs'), names, '--course', year))).toEqual(Array(count).fill('passed'));
});

test.skipIf(!hasGo())('the reference in Go passes the same files', async () => {
  expect(outcomesOf(await runsOf(withReference('go'), FOUR))).toEqual(Array(4).fill('passed'));
});

test.for(BUGS)('%s finds %s', async ([name, bug, property]) => {
  expect(await runsOf(withReference('labs', { bug }), [name])).toMatchObject([
    { status: 'failed', failure: { property, scenario: { file: `${name}.scenario.ts` } } },
  ]);
});
