import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { labs } from '../../cli/in-process.ts';
import { folderWith, IDLE_RAFT, raftModule, reportedRuns, stable, withoutNotes } from '../../cli/labs.ts';

/** A config with a short limit for code that does not return. */
const IMPATIENT = join(
  folderWith({ 'grading.config.json': JSON.stringify({ version: 1, limits: { stepCpuMs: 500 } }) }),
  'grading.config.json',
);

async function testRaft(source: string, ...options: string[]) {
  const folder = folderWith({ 'raft.ts': source });
  const { exitCode, stdout, stderr } = await labs([
    'test',
    '2A',
    '--test',
    'initial',
    '--jobs',
    '1',
    '--submission',
    folder,
    ...options,
  ]);
  return {
    exitCode,
    stdout: stable(stdout, folder).replaceAll(IMPATIENT, 'CONFIG'),
    stderr: stable(withoutNotes(stderr), folder),
  };
}

/** The report of a test that fails, with its run as JSON gives it. */
async function failingRaft(source: string, ...options: string[]) {
  const path = join(folderWith({}), 'report.json');
  const { exitCode, stdout } = await testRaft(source, '--report', `json=${path}`, ...options);
  expect(exitCode).toBe(1);
  return { stdout, ...JSON.parse(readFileSync(path, 'utf8')).parts[0].tests[0] };
}

describe('a submission that cannot be loaded is bad input: exit 2', () => {
  it('says where a syntax error is', async () => {
    expect(await testRaft('export function makeRaft(env) {\n  return { rpc: {, };\n}\n')).toMatchInlineSnapshot(`
      {
        "exitCode": 2,
        "stderr": "error: the submission does not build

      DIR/raft.ts:2:18: Expected identifier but found ","
        2 │   return { rpc: {, };
          ╵                  ^
      hint:  fix the first error; the others may follow from it",
        "stdout": "",
      }
    `);
  });

  it('runs the labs that build, and tells once why another one does not', async () => {
    const folder = folderWith({ 'raft.ts': raftModule(`return ${IDLE_RAFT};`), 'kvraft.ts': 'export const x = ;\n' });
    const args = ['test', '2A/initial-election', '3A/basic', '3A/speed', '--submission', folder, '--seeds', '1'];
    const path = join(folderWith({}), 'report.json');
    const { exitCode, stdout, stderr } = await labs([...args, '--report', `json=${path}`]);
    expect([exitCode, stderr]).toEqual([1, expect.stringMatching(/^first failure: 2A\/initial-election: .*\n$/)]);
    const runs = reportedRuns({ stdout: readFileSync(path, 'utf8'), stderr });
    expect(runs.map(({ status }) => status)).toEqual(['failed', 'build-error', 'build-error']);
    expect(stdout.match(/does not build.*fails 2 tests/g)).toHaveLength(1);
    const list = await labs([...args, '--reporter', 'list']);
    expect(list.stdout.match(/^.*Unexpected ";"/gm)).toEqual([
      expect.stringContaining('error: the submission does not build'),
      expect.stringMatching(/^ {2}details /),
    ]);
  });

  it('names the export that is missing, also in a file without any', async () => {
    const misnamed = await testRaft('export const makeraft = 1;\n');
    for (const code of ['', 'function makeRaft() {}\n']) expect(await testRaft(code)).toEqual(misnamed);
    expect(misnamed).toMatchInlineSnapshot(`
      {
        "exitCode": 2,
        "stderr": "DIR/raft.ts:1:1: error: DIR/raft.ts does not export makeRaft
      hint:  lab 'raft' needs: export function makeRaft(env) { … }",
        "stdout": "",
      }
    `);
  });

  it('names what is exported as something else than a function', async () => {
    expect(await testRaft('export const makeRaft = 1;\n')).toMatchInlineSnapshot(`
      {
        "exitCode": 2,
        "stderr": "error: loading the submission's module for 'raft' failed: TypeError: the export makeRaft is not a function but number",
        "stdout": "",
      }
    `);
  });

  it('shows the error that a module throws while it is loaded, with its line', async () => {
    expect(await testRaft(raftModule(`return ${IDLE_RAFT};`, 'const x = null;\nx.y = 1;'))).toMatchInlineSnapshot(`
      {
        "exitCode": 2,
        "stderr": "DIR/raft.ts:2:3: error: loading the submission's module for 'raft' failed: TypeError: Cannot set properties of null (setting 'y')
          at DIR/raft.ts:2:3
      hint:  code at the top level of a module must end quickly, and must not throw",
        "stdout": "",
      }
    `);
  });

  it('explains why a built-in of Node is refused', async () => {
    expect(
      await testRaft(raftModule('return readFileSync;', "import { readFileSync } from 'fs';")),
    ).toMatchInlineSnapshot(`
      {
        "exitCode": 2,
        "stderr": "error: the submission does not build

      DIR/raft.ts:1:30: 'fs' is a part of Node that a simulated server does not have
        1 │ import { readFileSync } from 'fs';
          ╵                              ^
        real files would escape the simulated crashes: use env.persister, or env.files in MapReduce
      hint:  fix the first error; the others may follow from it",
        "stdout": "",
      }
    `);
  });

  it('explains why import() is refused, with a literal and without', async () => {
    expect((await testRaft(raftModule("return import('./x.js');"))).stderr).toMatchInlineSnapshot(`
      "error: the submission does not build

      DIR/raft.ts:3:17: import() of './x.js' is not possible in a submission
        3 │   return import('./x.js');
          ╵                 ^
        use an import statement at the top of the file
      hint:  fix the first error; the others may follow from it"
    `);
    expect((await testRaft(raftModule('return import(env.me);'))).stderr).toMatchInlineSnapshot(`
      "error: the submission does not build

      DIR/raft.ts:3:10: This "import" expression will not be bundled because the argument is not a string literal
        3 │   return import(env.me);
          ╵          ^
        import() is not possible in a submission: use an import statement at the top of the file
      hint:  fix the first error; the others may follow from it"
    `);
  });

  it('refuses files outside the submission', async () => {
    const { exitCode, stderr } = await testRaft(raftModule('return x;', "import x from '/etc/hostname.json';"));
    expect(exitCode).toBe(2);
    expect(stderr).toContain('hostname.json');
    const other = folderWith({ 'secret.ts': 'export const secret = 1;' });
    const stolen = await testRaft(raftModule('return secret;', `import { secret } from '${other}/secret.ts';`));
    expect(stolen.exitCode).toBe(2);
    expect(stolen.stderr).toContain("lies outside the submission's folder");
  });

  it('ends a module that never finishes loading', async () => {
    const { exitCode, stderr } = await testRaft(
      raftModule(`return ${IDLE_RAFT};`, 'for (;;) ;'),
      '--config',
      IMPATIENT,
      '--course',
      '2022',
    );
    expect({ exitCode, stderr }).toMatchInlineSnapshot(`
      {
        "exitCode": 2,
        "stderr": "DIR/raft.ts:1:1: error: loading the submission's module for 'raft' failed: its top level did not return within 0.5 s
          at DIR/raft.ts:1:1
      hint:  code at the top level of a module must end quickly, and must not throw",
      }
    `);
  });
});

describe('a submission that misbehaves while it runs fails its test, with the reason and the line', () => {
  it('throws in a timer', async () => {
    const source = raftModule(
      `setTimeout(() => {\n    throw new RangeError('too far');\n  }, 5);\n  return ${IDLE_RAFT};`,
    );
    const { stdout, status, failure } = await failingRaft(source);
    expect([status, failure]).toMatchObject(['crashed', { property: 'no uncaught error', event: 4, atMs: 5 }]);
    expect(stdout).toMatchInlineSnapshot(`
      "DIR/raft.ts:4:11: error: server 0 crashed: RangeError: too far

         2 │ export function makeRaft(env) {
         3 │   setTimeout(() => {
      >  4 │     throw new RangeError('too far');
         5 │   }, 5);
         6 │   return {
         7 │     rpc: {},
         8 │     start: () => ({ index: -1, term: 0, isLeader: false }),
        on server 0 at 5 ms

        fails     2A/initial-election; costs 2 points

      2A  Raft: leader election   0 of 2 points
        ✗ the course’s tests: 0 of 1 pass, after 4 runs
          2A/initial-election fails 4 of 4 runs

      next: labs explain --submission DIR   # shows what led to this error
      0 passed, 1 failed   0 of 2 points   N s"
    `);
  });

  it('rejects a promise that nobody handles', async () => {
    const source = raftModule(
      `setTimeout(async () => {\n    throw new Error('lost');\n  }, 5);\n  return ${IDLE_RAFT};`,
    );
    const { stdout, status, failure } = await failingRaft(source);
    expect([status, failure.message]).toEqual(['crashed', 'server 0 crashed: unhandled rejection: Error: lost']);
    expect(failure.stack[0]).toContain('raft.ts:4:11');
    expect(stdout).toContain('raft.ts:4:11: error: ');
  });

  it('returns garbage from its API', async () => {
    const { stdout } = await testRaft(raftModule(`return { ...${IDLE_RAFT}, getState: () => 'leader' };`));
    expect(stdout).toContain('server 0 gave an invalid answer: getState() returned "leader", not {');
  });

  it('reports a negative term', async () => {
    const source = raftModule(`return { ...${IDLE_RAFT}, getState: () => ({ term: -1, isLeader: false }) };`);
    const { status, failure } = await failingRaft(source);
    expect([status, failure.rule]).toEqual(['failed', 'all.valid-answers']);
    expect(failure.message).toBe('server 0 gave an invalid answer: getState() returned the negative term -1');
  });

  it('never returns from a loop', async () => {
    const { stdout, status, failure } = await failingRaft(
      raftModule(`setTimeout(() => {\n    for (;;) ;\n  }, 5);\n  return ${IDLE_RAFT};`),
      '--config',
      IMPATIENT,
    );
    expect([status, failure.property]).toEqual(['livelock', 'steps end']);
    expect(stdout).toMatchInlineSnapshot(`
      "error: a server’s code did not return within 0.5 s of CPU time

        DIR/raft.ts:4 (a guess)
         2 │ export function makeRaft(env) {
         3 │   setTimeout(() => {
         4 │     for (;;) ;
         5 │   }, 5);
         6 │   return {
         7 │     rpc: {},
         8 │     start: () => ({ index: -1, term: 0, isLeader: false }),

        details   the step of server 0 began at 5 ms, with a timer, and ran until it was killed
        hint      look for a loop that never awaits, or awaits something already settled: wait with setTimeout or a promise that an event resolves
        fails     2A/initial-election; costs 2 points

      2A  Raft: leader election   0 of 2 points
        ✗ the course’s tests: 0 of 1 pass, after one run
          2A/initial-election fails its one run

      0 passed, 1 failed   0 of 2 points   N s"
    `);
  });

  it('never returns from its microtasks', async () => {
    const spin = 'async function spin() {\n  for (;;) await null;\n}';
    const source = raftModule(`setTimeout(spin, 5);\n  return ${IDLE_RAFT};`, spin);
    const { status, failure } = await failingRaft(source, '--config', IMPATIENT);
    expect(status).toBe('livelock');
    expect(failure.stack[0]).toMatch(/spin \(.*\/raft\.ts:\d+:\d+\)/);
  });

  it('spins in virtual time', async () => {
    const { stdout, status } = await failingRaft(
      raftModule(`(function again() { setImmediate(again); })();\n  return ${IDLE_RAFT};`),
    );
    expect(status).toBe('livelock');
    expect(stdout).toContain('more than 50000 events within one virtual millisecond');
  });

  it('uses up its memory', async () => {
    const hoard =
      'const hoard = [];\n  setTimeout(() => { for (;;) hoard.push(new Array(1e5).fill(hoard.length + 0.5)); }, 5);';
    const { stdout, status } = await failingRaft(raftModule(`${hoard}\n  return ${IDLE_RAFT};`));
    expect(status).toBe('oom');
    expect(stdout).toContain('the servers ran out of memory');
  });

  it('leaves the other tests alone', async () => {
    const folder = folderWith({
      'raft.ts': raftModule(`if (env.peers.length === 7) setTimeout(() => { for (;;) ; }, 5);\n  return ${IDLE_RAFT};`),
    });
    const options = ['--jobs', '1', '--reporter', 'json', '--config', IMPATIENT, '--submission', folder];
    const { stdout } = await labs(['test', '2A', '--seeds', '1', ...options]);
    const { parts } = JSON.parse(stdout);
    expect(parts[0].tests.map(({ id, status }: { id: string; status: string }) => `${id} ${status}`)).toEqual([
      '2A/initial-election failed',
      '2A/re-election failed',
      '2A/many-elections livelock',
      '2A/split-votes failed',
      '2A/two-candidates failed',
      '2A/stale-leader failed',
      '2A/later-term failed',
      '2A/late-requests failed',
      '2A/one-voter failed',
      '2A/swarm failed',
    ]);
  });
});
