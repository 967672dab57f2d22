import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Executor } from '../../src/class/executors/executor.ts';
import { unitsOf } from '../../src/class/record/units.ts';
import { gradeIntoFolder } from '../../src/class/run/grade-into-folder.ts';
import { hasOtherGrades } from '../../src/class/run/graded-class.ts';
import { makeSpec } from '../../src/class/run/make-spec.ts';
import { RunFolder } from '../../src/class/run/run-folder.ts';
import { replayUnits } from '../../src/class/run/verify-run.ts';
import { loadConfig } from '../../src/runner/config/load-config.ts';
import { run } from '../unit/class/grades/small-class.ts';
import { labs } from './in-process.ts';
import { folderWith } from './labs.ts';

const TESTS = { '2A/initial-election': 4, '2A/re-election': 3 };

function course(): string {
  const parts = { '2A': { points: 7, tests: TESTS } };
  const config = { version: 1, course: '2022', seeds: 1, grade: { parts: ['2A'] }, parts };
  return folderWith({ 'grading.config.json': JSON.stringify(config) });
}

/** A machine on which every run has the same status. */
function machine(goVersion?: string, status: 'passed' | 'build-error' = 'passed'): Executor {
  return {
    async run(units, onResult) {
      for (const { key } of units) await onResult({ key, run: run(status), goVersion, durationMs: 1 });
    },
    close: async () => {},
  };
}

/** Writes the run of one student. */
async function store(cwd: string, name: string, executor: Executor, index?: number): Promise<RunFolder> {
  const config = loadConfig(cwd);
  const spec = makeSpec({ config, parts: [], host: 'process', secret: undefined });
  const folder = RunFolder.prepare(join(cwd, name), spec, index === undefined ? {} : { shard: { index, count: 2 } });
  const facts = {
    student: {},
    problem: null,
    isMissing: false,
    isListed: false,
    leftOut: [],
    submittedAtMs: null,
    extension: null,
  };
  const entries = [{ id: 'ann', digest: 'a'.repeat(64), ...facts }];
  await gradeIntoFolder({ folder, entries, executor, onStart() {}, onResult() {} });
  return folder;
}

async function told(cwd: string, command: string): Promise<string> {
  const { exitCode, stderr } = await labs(command.split(' '), { cwd });
  return `${exitCode}: ${stderr.replaceAll(`${cwd}/`, '')}`;
}

test('the journal covers the grades', async () => {
  const cwd = course();
  const folder = await store(cwd, 'run', machine());
  const file = join(folder.path, 'grades.json');
  expect(hasOtherGrades(folder, folder.readJournal().results)).toBe(false);
  writeFileSync(file, readFileSync(file, 'utf8').replace('"score": 7', '"score": 8').replace('"score":7', '"score":8'));
  expect(hasOtherGrades(folder, folder.readJournal().results)).toBe(true);
});

test('the same regrade resumes one that was interrupted, and no other', async () => {
  const cwd = course();
  await store(cwd, 'run', machine());
  const regrade = async (more = '') =>
    /grading into (\S+):/.exec(await told(cwd, `regrade run --recount${more} --allow-weaker-sandbox`))?.[1];
  expect(await regrade()).toBe('run-2');
  // A run that has not ended lacks this file.
  rmSync(join(cwd, 'run-2', 'timings.json'));
  expect([await regrade(' --only 2B'), await regrade(), await regrade()]).toEqual(['run-3', 'run-2', 'run-4']);
});

test('shards of different releases of Go are not merged, and a run names its release', async () => {
  const cwd = course();
  await store(cwd, 'one', machine('1.26.8'), 1);
  await store(cwd, 'two', machine('1.26.8'), 2);
  await store(cwd, 'newer', machine('1.27.3'), 2);
  await store(cwd, 'unrecorded', machine(), 2);
  expect(await told(cwd, 'merge-reports one newer')).toMatchInlineSnapshot(`
    "2: error: the folders were graded with different releases of Go, which may judge the same code differently:
      one: Go 1.26.8
      newer: Go 1.27.3
    hint:  grade those that differ again, into new folders; GOTOOLCHAIN=goRELEASE chooses the release of Go
    "
  `);
  expect(await told(cwd, 'merge-reports one unrecorded --out old')).toBe('0: ');
  expect(await told(cwd, 'merge-reports one two --out all')).toBe('0: ');
  expect(RunFolder.open(join(cwd, 'all')).readGrades().run.goVersions).toEqual(['1.26.8']);
});

test('verify and diff name another release of Go', async () => {
  const cwd = course();
  const folder = await store(cwd, 'run', machine('1.27.3'));
  const { results } = folder.readJournal();
  const units = unitsOf(folder.spec, results.entries).slice(0, 1);
  const finding = await replayUnits(units, results, machine('1.27.5', 'build-error'));
  expect(finding.isRight).toBe(false);
  expect(finding.detail).toMatchInlineSnapshot(`
    "0 runs give the same digests again
    the run was graded with Go 1.27.3, and this machine has Go 1.27.5; GOTOOLCHAIN=go1.27.3 chooses that release
    only the release of Go that graded these can check them:
    2A/initial-election@1 of ann: passed with Go 1.27.3, now build-error"
  `);
  const older = (await store(cwd, 'older', machine('1.26.8'))).readJournal().results;
  expect((await replayUnits(units, older, machine('1.27.5', 'build-error'))).detail).toContain(
    'graded with Go 1.26.8, and this machine has Go 1.27.5; labs no longer works with that release',
  );
  expect(await told(cwd, 'diff older run')).toContain('older was graded with Go 1.26.8, and run with Go 1.27.3');
});

test('an option of the staff that has no effect says so', async () => {
  const cwd = course();
  await store(cwd, 'run', machine());
  const commands = [
    'grade --out run --timings run/timings.json --keep-time ann --allow-weaker-sandbox',
    'regrade run --only 2B --late-policy config --allow-weaker-sandbox',
    'verify run --student ann --runs 5 --seed 1',
    'merge-reports run --config grading.config.json',
  ];
  const notes = [];
  for (const command of commands) notes.push(...((await told(cwd, command)).match(/note: .*no effect.*/g) ?? []));
  expect(notes).toMatchInlineSnapshot(`
    [
      "note: --timings has no effect without --shard",
      "note: --keep-time has no effect without new code",
      "note: --only 2B has no effect on a run of 2A",
      "note: --late-policy has no effect if neither the run nor the config has one",
      "note: --runs has no effect with --student, which repeats the runs that cost points",
      "note: --seed has no effect without a sample of runs",
      "note: --config has no effect on runs that are no assignment of a term",
    ]
  `);
});
