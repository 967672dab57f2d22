import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { makePlan } from '../../../src/round/plan/make-plan.ts';
import { openWorkspace } from '../../../src/round/plan/workspace.ts';
import { partOf } from '../../../src/testkit/lab-test/lab-test.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith } from '../../cli/labs.ts';
import { changedReference } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';
import { testOnlyPorts } from '../../go/only-ports.ts';
import { withRaft } from '../../pull-requests/repository.ts';

testOnlyPorts();

const ELECTIONS = `${readFileSync(packagePath('templates', 'workspace', 'raft.ts'), 'utf8')}\nconst begun = true;`;
const LOG = ELECTIONS.replace('// Log: your code here.', 'this.append(command);');

function skippedParts(submission: string, names: string[] = [], reporter = 'text'): string {
  const options = { submission, course: '2022', reporter };
  const { plannedRuns } = makePlan('test', names, options).notBegun;
  return [...new Set(plannedRuns.map((run) => partOf(run.test.id)))].join(' ');
}

test.each([
  ['elections', '2B 2C 2D', ELECTIONS],
  ['a log', '2C 2D', LOG],
  ['persistence', '2D', `${LOG} env.persister.save('');`],
  ['another file', '2D', `${LOG} import './disk.ts';`],
])('a Raft with %s skips %s, but not if it is named or a program reads the report', (_what, parts, source) => {
  const folder = folderWith({ 'raft.ts': source });
  expect(skippedParts(folder)).toBe(parts);
  expect([skippedParts(folder, ['raft']), skippedParts(folder, [], 'json')]).toEqual(['', '']);
});

test.each([
  ['no snapshots', '3B', ''],
  ['a limit on Raft’s state', '', 'env.maxRaftState;'],
  ['another file', '', "import './store.ts';"],
])('a store with %s skips "%s"', (_what, parts, code) => {
  const folder = withRaft();
  const stub = readFileSync(packagePath('templates', 'workspace', 'kvraft.ts'), 'utf8');
  writeFileSync(join(folder, 'kvraft.ts'), `${stub}\nconst begun = true; ${code}`);
  expect(skippedParts(folder)).toBe(parts);
});

test.skipIf(!hasGo())('a store in Go has not begun 3B while it has no code for snapshots', () => {
  const folder = changedReference({});
  for (const name of readdirSync(join(folder, 'kvraft'))) {
    const file = join(folder, 'kvraft', name);
    writeFileSync(file, readFileSync(file, 'utf8').replaceAll(/snapshot/gi, 'Other'));
  }
  expect(skippedParts(folder)).toBe('3B');
});

test('after labs test on a stub, labs explain says that the lab is not begun', async () => {
  const cwd = folderWith({});
  await labs(['init', '.'], { cwd });
  await labs(['test', '2A'], { cwd });
  const { stderr, exitCode } = await labs(['explain'], { cwd });
  expect([exitCode, stderr]).toEqual([2, expect.stringContaining('it ran no test of 2A, which is not begun')]);
});

test('a stub that only exports other files names these', async () => {
  const cwd = folderWith({});
  await labs(['init', '.', '--example-lab'], { cwd });
  const { stdout } = await labs(['test', 'views', '--submission', 'pb/stubs'], { cwd });
  expect(stdout).toMatch(/start with the stubs that \S*pb\.ts exports, in clerk\.ts, server\.ts, view-service\.ts/);
});

test('a bare labs test says where to go on', async () => {
  const cwd = folderWith({ 'raft.ts': ELECTIONS });
  const { stdout } = await labs(['test', '--seeds', '1', '--suite', 'course', '--jobs', '1'], { cwd });
  expect(stdout).toMatch(/Lab 2B \(raft\) is not begun: start with start\(\), which is still empty \(raft.ts:\d+\)/);
  expect(stdout).toContain('0 passed, 3 failed, 25 skipped');
});

test.skipIf(!hasGo())('in Go, an empty persist does not count if another function saves the state', () => {
  const folder = changedReference({});
  expect(skippedParts(folder)).toBe('');
  const file = join(folder, 'raft', 'raft.go');
  writeFileSync(file, `func (rf *Raft) persist() {\n}\nfunc (rf *Raft) Snapshot() {\n}\n${readFileSync(file, 'utf8')}`);
  expect(skippedParts(folder)).toBe('2D');
});

test.skipIf(!hasGo())('the stubs in Go for 2026 are taken for that year, and each of them builds', async () => {
  const cwd = join(folderWith({}), 'my-labs');
  await labs(['init', cwd, '--go', '--course', '2026']);
  expect((await labs(['test', '3A'], { cwd })).stdout).toContain('src/raft1/raft.go');
  const { config, submission } = openWorkspace({ submission: cwd, course: '2026' });
  const entries = [...new Set(config.course.tests.map(({ entry }) => entry))];
  const begun = entries.filter((entry) => submission.stubOf?.(entry) === undefined).map(({ name }) => name);
  expect([submission.courseId, begun]).toEqual(['2026', []]);
  expect((await submission.load(entries)).entries).toEqual(entries);
});
