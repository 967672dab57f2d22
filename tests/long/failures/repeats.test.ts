import { expect, onTestFinished, test } from 'vitest';
import { labBug } from '../../../reference/planted-bugs/labs/index.ts';
import { openProject } from '../../../src/cli/ui/run-ui.ts';
import { studentState } from '../../../src/round/live/student-state.ts';
import { Tester } from '../../../src/round/live/tester.ts';
import { labs } from '../../cli/in-process.ts';
import { hasGo } from '../../go/has-go.ts';
import { testOnlyPorts } from '../../go/only-ports.ts';
import { planted } from './explain-bug.ts';

testOnlyPorts();

/** A follower refuses what lies below its snapshot, and the leader retries at once. */
const STORM = labBug('R62');
const SEND = "const call = server.peers[peer]!.call<AppendEntriesReply>('AppendEntries', args);";
/** A single loop is never stopped, so the leader sends each request twice. */
const TWICE = {
  file: 'raft/leader.ts',
  find: SEND,
  replace: `void server.peers[peer]!.call('AppendEntries', args);\n${SEND}`,
};
const storming = () =>
  planted({ solution: 'typescript', test: STORM.scenario, patches: [...STORM.patches, TWICE] }).folder;

test('a run that only repeats itself is stopped, is not called failed, and shows the exchange', async () => {
  const cwd = storming();
  const { stdout, exitCode } = await labs(['test', STORM.scenario, '--course', '2022'], { cwd });
  expect(exitCode).toBe(4);
  expect(stdout).toMatch(/^note: the run only repeats itself/m);
  expect(stdout).toMatch(/has repeated itself [^│]*raft\/leader.ts:\d+, in /);
  expect(stdout).toMatch(/append-entries.ts:\d+, in .*│ +if \(args.prevLogIndex < log.lastIncludedIndex\)[^\n]*→ yes/s);
  expect(stdout).toMatch(/^0 passed, 0 failed, 1 skipped /m);
  expect(stdout).not.toContain('✗');

  const explained = await labs(['explain'], { cwd });
  expect(explained.stdout).toMatch(/has repeated itself .*:\n +raft\/leader.ts:\d+.*\n.*call\('AppendEntries'/);
  expect(explained.stdout).not.toMatch(/failure depends on|✗/);
  expect(explained.stdout).toMatch(/^next: .* --rpc --server \d --from \d+ --to \d+$/m);
});

test('labs ui stops the same run, and shows its lines in a note', async () => {
  const tester = new Tester(
    openProject([STORM.scenario], { submission: storming(), course: '2022', seeds: '1', jobs: '1' }),
  );
  onTestFinished(() => tester.close());
  tester.update();
  const causes = () => studentState(tester, []).status.causes;
  await expect.poll(() => causes()[0]?.lines.length ?? 0).toBeGreaterThan(0);
  expect(causes()).toMatchObject([{ label: 'note', sentence: expect.stringContaining('only repeats itself') }]);
});

test('in a report for a program, the same run gets its verdict', async () => {
  const { exitCode } = await labs(['test', STORM.scenario, '--course', '2022', '--reporter', 'json'], {
    cwd: storming(),
  });
  expect(exitCode).toBe(1);
});

async function wordCount(patches: { file: string; find: string; replace: string }[]) {
  const cwd = planted({ solution: 'typescript', test: '1/wc', patches }).folder;
  const { stdout } = await labs(['test', '1/wc', '--course', '2022', '--seeds', '1', '--reporter', 'json'], { cwd });
  const { status, failure } = JSON.parse(stdout).parts[0].tests[0];
  return [status, failure?.message];
}

test.each([
  ['forever', 'true', ['livelock', 'the run exceeded its budget of 2,000 MB of messages, saved state and files']],
  ['for half a minute', 'Date.now() - startMs < 30_000', ['passed', undefined]],
])('a job that repeats its tasks %s gets its verdict', async (_, condition, expected) => {
  const file = 'mapreduce/task-table.ts';
  const find = "this.tasks[number] = { state: 'completed' };";
  const patches = [
    { file, find, replace: `if (${condition}) return void (this.tasks[number] = { state: 'idle' });\n${find}` },
    { file, find: 'export class', replace: 'const startMs = Date.now();\nexport class' },
  ];
  expect(await wordCount(patches)).toEqual(expected);
});

test('a reducer that gets the same reply and reads the same files for each key passes', async () => {
  const loop = 'for (const key of [...values.keys()].sort()) {';
  const again = "await env.coordinator.call('StillBusy', {});\nawait readValues(env, number, nMap);";
  const patches = [
    { file: 'mapreduce/coordinator.ts', find: 'GetTask: () =>', replace: 'StillBusy: () => true,\nGetTask: () =>' },
    { file: 'mapreduce/run-reduce.ts', find: loop, replace: `${loop}\n${again}` },
  ];
  expect(await wordCount(patches)).toEqual(['passed', undefined]);
});

test.skipIf(!hasGo())('a task that is given out again and again stops two tests, and skips the others', async () => {
  const patches = [
    { file: 'src/mr/coordinator.go', find: 'c.maps[task.Number] = completed', replace: 'c.maps[task.Number] = idle' },
  ];
  const cwd = planted({ solution: 'go', test: '1', patches }).folder;
  const { stdout, exitCode } = await labs(['test', '1', '--course', '2022'], { cwd });
  expect(exitCode).toBe(4);
  expect(stdout).toMatch(/worker \d has repeated itself.*worker.go:\d+, in .*│ +for /s);
  expect(stdout).toMatch(/^ +tests +\S+ and 1 more test; no verdict/m);
  expect(stdout).toMatch(/– the course’s tests: \d+ skipped/);
  expect(stdout).toMatch(/^0 passed, 0 failed, \d+ skipped /m);
});
