import { cpSync } from 'node:fs';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { findCourse } from '../../../src/labs/courses/registry.ts';
import { OFFERED_PARTS } from '../../../src/scenarios/parts.ts';
import { partOf } from '../../../src/testkit/lab-test/lab-test.ts';
import { labs } from '../../cli/in-process.ts';
import { reportedRuns } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';
import { inStyle } from '../../go/in-style.ts';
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

const YEARS = [
  ['2022', [...FOUR, 'others', 'any-design'], () => withReference('go')],
  ['2024', ['later-years'], () => withReference('go-2024', { folder: withReference('go') })],
  ['2026', ['later-years'], () => inStyle('event-loop')],
];

test.for(['TypeScript', 'Go'])(
  'a correct solution in %s passes a scenario of every offered part',
  async (language, { skip }) => {
    skip(language === 'Go' && !hasGo());
    const parts = new Set();
    for (const [year, names, inGo] of YEARS) {
      const runs = await runsOf(language === 'Go' ? inGo() : withReference('labs'), names, '--course', year);
      expect(new Set(outcomesOf(runs))).toEqual(new Set(['passed']));
      for (const { id } of runs) parts.add(findCourse(year).parts.find((part) => part.id === partOf(id)).name);
    }
    expect(parts).toEqual(new Set(Object.keys(OFFERED_PARTS)));
  },
);

test.for([
  ['one method for all RPCs', () => withReference('second-raft'), false],
  ['other names for its RPCs and fields', () => inStyle('heartbeats'), true],
])('filters fit a Raft with %s', async ([, folder, isGo], { skip }) => {
  skip(isGo && !hasGo());
  expect(outcomesOf(await runsOf(folder(), ['any-design']))).toEqual(Array(3).fill('passed'));
});

test.for(BUGS)('%s finds %s', async ([name, bug, property]) => {
  expect(await runsOf(withReference('labs', { bug }), [name])).toMatchObject([
    { status: 'failed', failure: { property, scenario: { file: `${name}.scenario.ts` } } },
  ]);
});
