import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { Journal, readJournal } from '../../../src/class/run/journal.ts';
import { brokenMembers, buggyMembers, correctMembers, writeClass } from '../../class.ts';
import { labs } from '../../cli/labs.ts';

const folder = mkdtempSync(join(tmpdir(), 'labs-shards-'));
const REFERENCE = packagePath('reference', 'labs');

/** Three tests of one part. */
const CONFIG = {
  version: 1,
  seeds: 1,
  parts: { '2A': { points: 3, tests: { '2A/initial-election': 1, '2A/two-candidates': 1, '2A/stale-leader': 1 } } },
};

/** Writes three submissions: a correct one, one with a bug, and one that does not build. */
function upload(): void {
  const members = [
    ...correctMembers(REFERENCE, 1),
    ...buggyMembers(REFERENCE, ['2A']).slice(0, 1),
    ...brokenMembers().slice(0, 1),
  ];
  writeClass(members, join(folder, 'submissions'));
  writeFileSync(join(folder, 'grading.config.json'), JSON.stringify(CONFIG));
}

async function grade(out: string, ...more: string[]): Promise<void> {
  const args = [
    'grade',
    'submissions',
    '--parts',
    '2A',
    '--out',
    out,
    '--jobs',
    '1',
    '--allow-weaker-sandbox',
    ...more,
  ];
  const { exitCode, stderr } = await labs(args, { cwd: folder });
  expect(`${exitCode} ${exitCode === 0 ? '' : stderr}`).toBe('0 ');
}

function results(out: string): string[] {
  return ['grades.json', 'grades.csv'].map((name) => readFileSync(join(folder, out, name), 'utf8'));
}

beforeAll(async () => {
  upload();
  await grade('whole/run');
});

test.each([1, 2, 3, 7])('%i shards, merged, are the run that was not split', async (count) => {
  const shards = Array.from({ length: count }, (_, i) => `${count}/shard-${i + 1}`);
  await Promise.all(
    [0, 1].map(async (lane) => {
      for (let i = lane; i < count; i += 2) {
        await grade(shards[i] as string, '--shard', `${i + 1}/${count}`, '--timings', 'whole/run/timings.json');
      }
    }),
  );
  const { exitCode } = await labs(['merge-reports', ...shards.reverse(), '--out', `${count}/run`], { cwd: folder });
  expect(exitCode).toBe(0);
  expect(results(`${count}/run`)).toEqual(results('whole/run'));
});

test('shards may spell their deadline in different offsets', async () => {
  for (const [i, deadline] of ['2026-10-01T23:00:00Z', '2026-10-02T01:00:00+02:00'].entries()) {
    const config = { ...CONFIG, grade: { latePolicy: { deadline, penaltyPerDay: 0.1 } } };
    writeFileSync(join(folder, `offset-${i}.json`), JSON.stringify(config));
    await grade(`offset/${i}`, '--shard', `${i + 1}/2`, '--config', `offset-${i}.json`);
  }
  const merged = await labs(['merge-reports', 'offset/0', 'offset/1', '--out', 'offset/run'], { cwd: folder });
  expect(merged.exitCode, merged.stderr).toBe(0);
  const scoresIn = (out: string) => JSON.parse(results(out)[0] as string).submissions.map(({ score }) => score);
  expect(scoresIn('offset/run')).toEqual(scoresIn('whole/run'));
});

test('what cannot be merged is explained, and changes nothing', async () => {
  await grade('other/shard-1', '--shard', '1/3', '--strict-isolation');
  cpSync(join(folder, '3/shard-2'), join(folder, 'unfinished'), { recursive: true });
  // The last result is missing, as if the process had died before writing it.
  const journal = join(folder, 'unfinished', 'journal.jsonl');
  writeFileSync(journal, `${readFileSync(journal, 'utf8').trimEnd().split('\n').slice(0, -1).join('\n')}\n`);
  const attempts = [
    ['3/shard-1', '3/shard-3'],
    ['3/shard-1', 'whole/run'],
    ['3/shard-1', '2/shard-2'],
    ['3/shard-2', '3/shard-3', 'other/shard-1'],
    ['3/shard-1', 'unfinished', '3/shard-3'],
    ['submissions'],
  ];
  const errors = [];
  for (const runs of attempts) {
    const { exitCode, stderr } = await labs(['merge-reports', ...runs, '--out', 'nothing'], { cwd: folder });
    // The last verdict of a shard depends on the time that each test took in the first run.
    const shown = stderr.replaceAll(folder, 'DIR').replace(/(such as 2A)\/[\w-]+/, '$1/…');
    errors.push(`${exitCode} ${shown.trimEnd()}`);
  }
  expect(errors).toMatchInlineSnapshot(`
    [
      "2 error: grading was split into 3 shards, but the folders to merge lack shard 2
    hint:  name the folders of all shards; or merge without some with --allow-missing: tests that nobody ran are then incomplete, never passed",
      "2 error: DIR/whole/run was graded without --shard, so it cannot be merged with a shard
    hint:  merge the shards first; then merge the result with the folder that was graded without --shard",
      "2 error: DIR/3/shard-1 and DIR/2/shard-2 cannot be merged, because they are not shards of the same \`labs grade\`:
      shards: 3 and 2
    hint:  grade every shard with the same submissions, roster, config and options",
      "2 error: DIR/other/shard-1 and DIR/3/shard-2 cannot be merged, because they are not shards of the same \`labs grade\`:
      host: "process-per-node", now "process"
    hint:  grade every shard with the same submissions, roster, config and options",
      "2 error: the grading is incomplete: 1 of 9 test runs have a result in none of the shards, such as 2A/… with seed 1
    hint:  run every shard to completion, all with the same --timings; the same \`labs grade … --shard\` resumes a shard",
      "2 error: submissions is not a folder with the results of \`labs grade\`: it has no readable run.json
    hint:  name a folder that \`labs grade DIR --out RUN\` made",
    ]
  `);
  const again = await labs(['grade', 'submissions', '--parts', '2A', '--out', '3/shard-1', '--allow-weaker-sandbox'], {
    cwd: folder,
  });
  expect(`${again.exitCode} ${again.stderr}`.replaceAll(folder, 'DIR')).toMatchInlineSnapshot(`
    "2 error: the folder 3/shard-1 already has the grading results of shard 1 of 3, not of a whole run
    hint:  every shard needs a folder of its own: name another one with --out
    "
  `);
});

test('what a missing shard would have run is incomplete, and nobody passes by it', async () => {
  const args = ['merge-reports', '3/shard-1', '3/shard-3', '--allow-missing', '--out', 'partly', '--reporter', 'json'];
  const { exitCode, stdout, stderr } = await labs(args, { cwd: folder });
  expect(stderr).toMatch(/shard 2 missing/);
  expect(exitCode).toBe(4);
  const { submissions } = JSON.parse(stdout) as { submissions: { status: string; score: number | null }[] };
  const incomplete = submissions.filter(({ status }) => status === 'incomplete');
  expect(incomplete.length).toBeGreaterThan(0);
  expect(incomplete.every(({ score }) => score === null)).toBe(true);
});

test('a shard that has run twice with another result is told as nondeterminism, and costs nobody a point', async () => {
  cpSync(join(folder, '2/shard-1'), join(folder, 'twice'), { recursive: true });
  const path = join(folder, 'twice', 'journal.jsonl');
  const { records } = readJournal(path);
  const changed = records.find((record) => record.type === 'unit' && record.run.status === 'passed');
  if (changed?.type !== 'unit') throw new Error('no unit has passed');
  changed.run.digest = changed.run.digest.replace(/^./, (digit) => (digit === '0' ? '1' : '0'));
  rmSync(path);
  const { journal } = await Journal.open(path);
  await Promise.all(records.map((record) => journal.append(record)));
  await journal.close();
  const shards = ['2/shard-1', 'twice', '2/shard-2'];
  const { exitCode, stdout, stderr } = await labs(['merge-reports', ...shards, '--out', 'torn', '--reporter', 'json'], {
    cwd: folder,
  });
  expect(exitCode).toBe(3);
  expect(stderr).toContain(`${changed.testId}@${changed.seed}`);
  expect(stderr).toMatch(/^nondeterminism: two runs of the same code with the same seed differ: /m);
  const { submissions } = JSON.parse(stdout) as {
    submissions: { digest: string; status: string; score: number | null }[];
  };
  const { status, score } = submissions.find(({ digest }) => digest === changed.submissionDigest) ?? {};
  expect([status, score]).toEqual(['incomplete', null]);
});
