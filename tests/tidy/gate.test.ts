import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { gateStages } from '../../.ci/gate.mjs';
import { isDue } from '../../.ci/is-due.mjs';
import { allJobs, BUILD, GO_LIBRARIES, gateFiles, isLongFile } from '../../.ci/jobs.mjs';
import { SWEEPS, sampleOf, sweepOf } from '../../.ci/sweeps.mjs';
import { readTable, storedCpuS } from '../../.ci/table.mjs';
import { packagePath } from '../../src/base/package-path.ts';
import { SHARD_NAME } from '../shard.ts';

const listing = ['ls-files', '--cached', '--others', '--exclude-standard'];
const LONG_FILES = execFileSync('git', listing, { cwd: packagePath(), encoding: 'utf8' })
  .split('\n')
  .filter(isLongFile);
const table = readTable();

test('the gate takes at most 2,000 seconds of CPU time', () => {
  const jobs = gateStages().flat();
  const unmeasured = jobs.filter((job) => storedCpuS([job], table) === 0).map(({ name }) => name);
  expect(unmeasured, 'measure them with .ci/run --all PATH').toEqual([]);
  expect(storedCpuS(jobs, table)).toBeLessThanOrEqual(2000);
});

const JOBS = allJobs(LONG_FILES);
const NAMES = JOBS.map(({ name }) => name);
const cpuSOf = (jobs) => storedCpuS([BUILD, GO_LIBRARIES, ...jobs], table);

/** The jobs of a release before which all jobs have passed, and which changes nothing but the version. */
function jobsOf(sample) {
  const run = { release: 'next', sample, changesSince: () => ['package.json'] };
  return JOBS.filter((job) =>
    isDue(job, { result: 'passed', release: 'earlier', lastFailure: table.get(job.name)?.lastFailure }, run),
  );
}

/** The samples of the next releases. Files do not fill a tenth exactly, so ten releases are too few. */
function nextSamples() {
  const rows = new Map(table);
  return Array.from({ length: 12 }, (_, turn) => {
    const sample = sampleOf(NAMES, rows);
    for (const name of sample) rows.set(name, { ...rows.get(name), date: `${3000 + turn}` });
    return sample;
  });
}

test('a release without a changed sweep takes at most 10,000 seconds of CPU time, and everything 22,000', () => {
  expect.soft(Math.max(...nextSamples().map(jobsOf).map(cpuSOf))).toBeLessThanOrEqual(10_000);
  expect.soft(cpuSOf(JOBS)).toBeLessThanOrEqual(22_000);
});

test('every file gets its turn within twelve releases', () => {
  expect(nextSamples().flatMap(jobsOf)).toEqual(expect.arrayContaining(JOBS));
});

test('no sweep has a file of the gate, a guard against hostile code, a released token or an old run folder', () => {
  const guards = NAMES.filter((name) =>
    /sandbox|shortcuts|class-of-40|released|editions|\bold-|installers|-modules|plain-go/.test(name),
  );
  expect([...gateFiles(), ...guards].filter(sweepOf)).toEqual([]);
});

test('the sweeps name only paths that exist', () => {
  const named = SWEEPS.flatMap(({ jobs, about }) => [...jobs, ...about]);
  expect(named.filter((path) => !existsSync(packagePath(path)))).toEqual([]);
});

test('the gate and the table of times name only long files that exist', () => {
  const named = [...gateFiles(), ...[...table.keys()].filter(isLongFile)];
  expect(named.filter((path) => !LONG_FILES.includes(path))).toEqual([]);
});

test('a long test is in the folder of an area of src, of the manual, of CI or of a release', () => {
  const folders = LONG_FILES.filter((path) => path.startsWith('tests/')).map((path) => path.split('/')[2]);
  const others = folders.filter((name) => !existsSync(packagePath('src', name)));
  expect(new Set(others)).toEqual(new Set(['ci', 'manual', 'release']));
});

test('a suite in shards has all of them', () => {
  const expected = LONG_FILES.flatMap((path) => {
    const count = Number(SHARD_NAME.exec(path)?.[2] ?? 0);
    return Array.from({ length: count }, (_, index) => path.replace(SHARD_NAME, `${index + 1}-of-${count}.test.ts`));
  });
  expect(expected.filter((path) => !LONG_FILES.includes(path))).toEqual([]);
});
