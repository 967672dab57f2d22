import { once } from 'node:events';
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { EDITION } from '../../../../src/base/edition.ts';
import { openProject } from '../../../../src/cli/ui/run-ui.ts';
import { studentState } from '../../../../src/round/live/student-state.ts';
import { Tester } from '../../../../src/round/live/tester.ts';
import { labs } from '../../../cli/in-process.ts';
import { folderWith, reportedRuns } from '../../../cli/labs.ts';
import { changedReference } from '../../../go/changed-reference.ts';
import { hasGo } from '../../../go/has-go.ts';
import { useOwnCache } from '../../../own-cache.ts';

useOwnCache();

const ONCE = ['--suite', 'course', '--seeds', '1', '--jobs', '1'];
const ELECTS = 'makeCluster(t, 3).start(1, 0, 1, 2)';
const IS_QUICK = `begin := time.Now(); ${ELECTS}; if time.Since(begin) > time.Millisecond { t.Fatal("too slow") }`;

type Edit = readonly [file: string, from: string, to: string];

function edit(src: string, [file, from, to]: Edit): void {
  const text = readFileSync(join(src, file), 'utf8');
  expect(text).toContain(from);
  writeFileSync(join(src, file), text.replace(from, to));
}

/** The reference, as a handout with these tests of Raft. */
function handout(tests: Record<string, string>, ...edits: Edit[]): string {
  const src = changedReference({});
  for (const [name, body] of Object.entries(tests))
    appendFileSync(join(src, 'raft/raft_test.go'), `\nfunc ${name}(t *testing.T) { ${body} }\n`);
  for (const each of edits) edit(src, each);
  return src;
}

afterAll(() => void vi.unstubAllEnvs());

describe.skipIf(!hasGo())('in a handout with a stricter, a renamed and an added test', () => {
  let cwd = '';
  beforeAll(() => {
    cwd = handout({
      TestInitialElection2A: IS_QUICK,
      TestElectAgain2A: ELECTS,
      TestPreVote2A: 't.Fatal("no pre-vote")',
    });
  });

  test('its tests fail the command although the ports pass, and cost no points', async () => {
    const { stdout, exitCode } = await labs(['test', '2A', ...ONCE], { cwd });
    expect(stdout).toContain(
      '✗ the course’s tests: 1 of 3 pass, in one run\n    TestInitialElection2A fails its one run\n',
    );
    expect(stdout).toContain('\n4 passed, 2 failed   6 of 6 points');
    expect(exitCode).toBe(1);
  });

  test('with the switch, only the ports run, and the report says so', async () => {
    const { stdout, exitCode } = await labs(['test', 'TestInitialElection2A', '--no-originals', ...ONCE], { cwd });
    expect(stdout).toContain('\n  ✓ the course’s tests: 1 of 1 pass, in one run\n');
    expect(exitCode).toBe(0);
  });

  test('a failure replays, and the replay says if the tests are others', async () => {
    const [run] = reportedRuns(await labs(['test', '-run', 'PreVote', '--reporter', 'json'], { cwd }));
    const words = [...(run?.failure?.replay.split(' ').slice(1) ?? []), '--reporter', 'json'];
    const again = await labs(words, { cwd });
    expect(reportedRuns(again)).toMatchObject([{ id: '2A/TestPreVote2A', status: 'failed', digest: run?.digest }]);
    expect(again.stderr).toBe('');
    const other = await labs(words.with(words.indexOf('--tester') + 1, '000000'), { cwd });
    expect(other.stderr).toContain('the run was seen with another version of TestPreVote2A or its tester');
  });

  test.each([
    ['shrink', '2A/TestPreVote2A@1'],
    ['fuzz', 'TestPreVote2A'],
    ['replay', `2A/TestPreVote2A@1v${EDITION}-wasm~holds.1`],
  ])('labs %s refuses %s', async (...words) => {
    expect(await labs(words, { cwd })).toMatchObject({
      exitCode: 2,
      stderr: expect.stringContaining('the course’s test'),
    });
  });

  test('labs ci fails, and gives each seed to them', async () => {
    const words = ['ci', 'TestInitialElection2A', '--seeds', '2', '--reporter', 'json', '--reports', folderWith({})];
    const ci = await labs([...words, '--jobs', '1'], { cwd });
    const runs = reportedRuns(ci).map(({ suite, seed, status }) => `${suite} ${seed} ${status}`);
    expect(runs.filter((run) => run.startsWith('handout'))).toEqual(['handout 1 failed', 'handout 2 failed']);
    expect(ci.exitCode).toBe(1);
  });

  test('labs ui gives their verdict', async ({ onTestFinished }) => {
    const options = { submission: cwd, suite: 'course', seeds: '1', jobs: '1', editor: 'zed' } as const;
    const tester = new Tester(openProject(['2A'], options));
    onTestFinished(() => tester.close());
    const status = () => studentState(tester, []).status;
    const verdicts = () => studentState(tester, []).parts.find(({ id }) => id === '2A')?.verdicts;
    expect(verdicts()).toEqual([]);
    tester.update();
    while (status().building || status().done < status().total || status().seeksCauses) await once(tester, 'change');
    expect(verdicts()).toMatchObject([
      { state: 'failed', text: 'the course’s tests: 1 of 3 pass, in one run' },
      { state: 'passed', text: 'our tests: 3 of 3 pass, each in one run' },
    ]);
    expect(status().causes.map(({ sentence }) => sentence)).toContain('too slow');
  });

  test('a package that belongs to no lab runs when it is named', async () => {
    mkdirSync(join(cwd, 'paxos'));
    writeFileSync(join(cwd, 'paxos/a_test.go'), 'package paxos\nimport "testing"\nfunc TestAgree(t *testing.T) {}\n');
    const runs = reportedRuns(await labs(['test', 'paxos', '--search', '--reporter', 'json'], { cwd }));
    const passed = { id: 'paxos/TestAgree', status: 'passed' };
    expect(runs).toMatchObject([{ ...passed, seed: 1 }, ...Array(6).fill({ ...passed, strategy: 'holds.1' })]);
  });
});

describe.skipIf(!hasGo())('labs test', () => {
  test('fails code that leaves out a new field of ApplyMsg', async () => {
    const body =
      'c := makeCluster(t, 3); if (<-c.applyCh[c.start(1, 0, 1, 2)]).CommandTerm == 0 { t.Fatal("no term") }';
    const cwd = handout({ TestBasicAgree2B: body }, ['raft/apply_msg.go', 'struct {', 'struct {\nCommandTerm int']);
    expect(
      reportedRuns(await labs(['test', 'TestBasicAgree2B', ...ONCE, '--reporter', 'json'], { cwd })),
    ).toMatchObject([
      { id: '2B/basic-agree', status: 'passed' },
      { id: '2B/TestBasicAgree2B', points: 0, failure: { message: 'no term' } },
    ]);
  });

  test('runs the handout’s tests alone if Make has a new argument, and tells of the zero that a port passes', async () => {
    const cwd = handout(
      { TestInitialElection2A: ELECTS },
      ['raft/raft.go', 'ApplyMsg) *Raft {', 'ApplyMsg, timeoutMs int) *Raft { _ = 1 / timeoutMs'],
      ['raft/raft_test.go', 'c.applyCh[i])', 'c.applyCh[i], 300)'],
    );
    const { stdout, stderr, exitCode } = await labs(['test', 'raft/election'], { cwd });
    expect(stderr).toContain('raft.Make has more parameters than MIT’s, so the course’s tests run instead');
    expect(stdout).toContain('✓ the course’s tests: 1 of 1 pass, in one run\n');
    expect(exitCode).toBe(0);
    const port = await labs(['replay', '2A/initial-election@1'], { cwd });
    expect(port).toMatchObject({ exitCode: 1, stderr: expect.stringContaining('Our tests pass zero values') });
  });

  test('runs the handout’s tests although a port fails', async () => {
    const cwd = handout({ TestInitialElection2A: '' }, [
      'raft/raft.go',
      'ApplyMsg) *Raft {',
      'ApplyMsg) *Raft { _ = 1 / me',
    ]);
    const runs = reportedRuns(await labs(['test', 'TestInitialElection2A', ...ONCE, '--reporter', 'json'], { cwd }));
    expect(runs).toMatchObject([
      { id: '2A/initial-election', status: 'crashed' },
      { id: '2A/TestInitialElection2A', status: 'passed' },
    ]);
  });

  test('runs another course’s tests, with the verdict of the data that they read now', async () => {
    const body = 'if text, _ := os.ReadFile("vote.txt"); string(text) != "yes" { t.Fatal("no") }';
    const cwd = folderWith({
      'go.mod': 'module school\n',
      'paxos/vote.txt': 'yes',
      'paxos/a_test.go': `package paxos\nimport ("os"; "testing")\nfunc TestAgree(t *testing.T) { ${body} }\n`,
    });
    for (const name of ['LABS_NO_CACHE', 'CI']) vi.stubEnv(name, undefined);
    expect((await labs(['test'], { cwd })).stdout).toContain('1 passed, 0 failed   1 of 1 points');
    expect((await labs(['test'], { cwd })).stdout).toContain('(cached: ');
    edit(cwd, ['paxos/vote.txt', 'yes', 'no']);
    expect((await labs(['test'], { cwd })).stdout).toContain('0 passed, 1 failed   0 of 1 points');
  });
});
