import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { WorkerProcess } from '../../../src/runner/execution/worker-process.ts';
import { labs } from '../../cli/in-process.ts';
import { changedReference } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';
import { testOnlyPorts } from '../../go/only-ports.ts';
import { useOwnCache } from '../../own-cache.ts';
import { buggyReference, commitsOldTerms, inFile, votesTwice } from '../../scenario/search/buggy.ts';
import { IN_TYPESCRIPT } from '../round/selfcheck/planted-bugs/bugs.ts';
import { planted } from './explain-bug.ts';

useOwnCache();

testOnlyPorts();

/** A function that runs commands in a folder with the cache on, and tells which runs each has asked its workers for. */
function terminalIn(cwd) {
  for (const name of ['LABS_NO_CACHE', 'CI']) vi.stubEnv(name, undefined);
  const exchange = vi.spyOn(WorkerProcess.prototype, 'exchange');
  onTestFinished(() => {
    exchange.mockRestore();
    vi.unstubAllEnvs();
  });
  return async (line) => {
    exchange.mockClear();
    const { stdout, exitCode } = await labs([...line.split(' '), '--course', '2022'], { cwd });
    const runs = exchange.mock.calls.flatMap(([message]) => (message.type === 'run' ? message : []));
    const text = stdout
      .replace(/\(cached: .*\n+/, '')
      .replaceAll(/\n+/g, '\n')
      .replace(/[\d.]+ s\n$/, '');
    return { said: { exitCode, text }, runs, recorded: runs.filter(({ aspect }) => aspect !== undefined) };
  };
}

/** The record of a run, and the replay that reads the values of its excerpts. */
const ONE_EXPLANATION = [{ aspect: 'steps' }, { aspect: 'log' }];

/** Many students switch their prints with a variable. */
const readsVariable = inFile('raft/roles.ts')(
  "server.role = 'leader';",
  "server.role = 'leader'; if (process.env.VERBOSE) console.log('leads');",
);

const DRAFTS = [
  ['TypeScript', '2A', () => buggyReference(votesTwice, readsVariable)],
  ['Go', '2B', () => changedReference({ 'raft/replication.go': [' && rf.log.term(n) == rf.currentTerm {', ' {'] })],
];

for (const [language, part, draft] of DRAFTS) {
  test.runIf(language !== 'Go' || hasGo())(
    `report and explanation in ${language} depend neither on the number of jobs nor on what is kept`,
    async () => {
      const type = terminalIn(draft());
      vi.stubEnv('VERBOSE', undefined);
      const report = await type(`test ${part} --jobs 1 --no-cached-results`);
      const explanation = await type('explain --no-cached-results');
      expect(report.said.exitCode).toBe(1);
      expect(explanation.recorded.map(({ aspect }) => aspect)).toEqual(['steps', 'log']);

      expect((await type(`test ${part} --jobs 3`)).said).toEqual(report.said);
      // Only labs explain reads the local variables, and only once.
      expect(await type('explain')).toMatchObject({ said: explanation.said, runs: [{ aspect: 'log' }] });
      expect(await type('explain')).toMatchObject({ said: explanation.said, runs: [] });
      expect(await type(`test ${part} --jobs 2`)).toMatchObject({ said: report.said, runs: [] });

      // A variable that the code reads may change the run that labs explain makes, but never reaches a quiet labs test.
      vi.stubEnv('VERBOSE', '1');
      expect(await type(`test ${part} --jobs 2`)).toMatchObject({ said: report.said, runs: [] });
      expect((await type('explain')).recorded).toHaveLength(language === 'TypeScript' ? 2 : 0);
      expect(await type('explain')).toMatchObject({ said: explanation.said, runs: [] });
    },
  );
}

test('labs replay and labs ci take the explanation of labs test, until a comment moves its lines', async () => {
  const cwd = buggyReference(commitsOldTerms);
  const type = terminalIn(cwd);
  const command = 'test 2C/figure-8-commit --seeds 1';
  const linesOf = ({ said }) => said.text.match(/\d+(?= │)/g).map(Number);
  const before = await type(command);
  expect(before.recorded).toMatchObject(ONE_EXPLANATION);
  for (const other of ['replay', 'ci 2C/figure-8-commit --seeds 1 --host vm'])
    expect(await type(other)).toMatchObject({ said: { exitCode: 1 }, recorded: [] });
  expect((await type('explain --at end')).runs).toEqual([]);

  const path = join(cwd, commitsOldTerms.file);
  writeFileSync(path, `// One more line.\n${readFileSync(path, 'utf8')}`);
  const after = await type(command);
  expect(linesOf(after)).not.toEqual(linesOf(before));
  expect(after.said).toEqual((await type(`${command} --no-cache`)).said);
});

test('in CI, explanations are neither stored nor taken', async () => {
  // Records are cached by their code, so no other test may have this code.
  const type = terminalIn(buggyReference(commitsOldTerms, readsVariable));
  for (const ci of ['1', undefined, '1']) {
    vi.stubEnv('CI', ci);
    expect((await type('test 2C/figure-8-commit --seeds 1')).recorded).toMatchObject(ONE_EXPLANATION);
  }
});

test('the default report explains a crash once, and the JSON report once for each test', async () => {
  const crashes = inFile('raft/roles.ts')("server.role = 'leader';", "throw new Error('lost');");
  const type = terminalIn(buggyReference(crashes));
  const command = 'test 2A --suite course --seeds 1 --no-cached-results';
  expect((await type(command)).recorded).toMatchObject(ONE_EXPLANATION);
  expect((await type(`${command} --reporter json`)).recorded).toHaveLength(3);
});

function repliesAfter(ms) {
  const reply = "return (await replica.submit(command)) ?? { err: 'ErrWrongLeader' };";
  return {
    file: 'kvraft/server.ts',
    from: reply,
    to: `${reply.replace('return', 'const result =')}\nawait new Promise((go) => setTimeout(go, ${ms}));\nreturn result;`,
  };
}

test.each([
  ['whole', '2A/many-elections@1', votesTwice],
  ['shortened', '3A/speed@1v9', repliesAfter(60)],
])('a %s record of another run is not shown', async (_, token, bug) => {
  const { exchange } = WorkerProcess.prototype;
  const spy = vi.spyOn(WorkerProcess.prototype, 'exchange').mockImplementation(function (message) {
    return exchange.call(this, message.aspect === 'steps' ? { ...message, seed: 2 } : message);
  });
  onTestFinished(() => spy.mockRestore());
  const { stdout, stderr, exitCode } = await labs(['explain', token, '--course', '2022'], { cwd: buggyReference(bug) });
  expect(stderr).toContain('the run changed when it was repeated');
  expect(stdout).not.toContain('--at');
  expect(exitCode).toBe(1);
});

test.each([
  [60, 'operations take too long'],
  [200, 'the test took longer than 120 s'],
])('replies that take %i ms are explained from the first operations', async (ms, verdict) => {
  const type = terminalIn(buggyReference(repliesAfter(ms)));
  const { said, recorded } = await type('explain 3A/speed@1v9');
  expect(said.text).toMatch(
    new RegExp(
      `^error: ${verdict}.*replies only ${ms} ms after.*setTimeout\\(go[^\\n]*waits here.*next heartbeat`,
      's',
    ),
  );
  expect(recorded).toHaveLength(1);
  expect(recorded[0].bounds.events).toBeLessThan(2_000);
  expect(said.text).toMatch(/^next: .* --rpc --server \d --from \d+ --to \d+$/m);
  expect(await type('explain 3A/speed@1v9 --at 100')).toMatchObject({ said: { exitCode: 1 }, runs: [] });
});

test('a failure of the search is shrunk only if the report shows it in full', async () => {
  const type = terminalIn(buggyReference(votesTwice));
  const shrinks = async (words) =>
    (await type(`test ${words} --no-cached-results`)).runs.some(({ variation }) => variation.omittedFaults);
  expect(await shrinks('2A/search --seeds 10')).toBe(true);
  expect(await shrinks('2A/two-candidates 2A/search --seeds 10')).toBe(false);
  expect(await shrinks('2A/two-candidates 2A/search --seeds 10 --reporter json')).toBe(true);
});

test('after a hang, questions read its record, and a later time is played once and only that far', async () => {
  const type = terminalIn(planted(new Map(IN_TYPESCRIPT).get('typescript/S17')!).folder);
  await type('test shardkv/miss-change --seeds 1');
  for (const question of ['--var underway --to 3s', '--rpc Get --all', '--line shardkv/server.ts:22', '--at end']) {
    const { said, runs } = await type(`explain ${question}`);
    expect(runs).toEqual([]);
    expect(said.text).toContain('note: only the first 7,000 of');
  }
  const later = await type('explain --rpc Get --from 8s --to 9s');
  expect(later.recorded).toMatchObject([{ bounds: { limitMs: 9_200 } }]);
  const [, event] = /#(\d+) replies/.exec(later.said.text) ?? [];
  expect(await type(`explain --at ${event}`)).toMatchObject({
    runs: [],
    said: { text: expect.stringContaining('canServe') },
  });
});
