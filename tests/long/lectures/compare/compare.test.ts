import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { findSystem } from '../../../../src/lectures/compare/compare-choice.ts';
import { readySystems } from '../../../../src/lectures/compare/compare-systems.ts';
import type { ComparedSystem } from '../../../../src/lectures/compare/comparison.ts';
import type { Proportion } from '../../../../src/lectures/compare/papers/proportions.ts';
import { loadConfig } from '../../../../src/runner/config/load-config.ts';
import { folderWith, IDLE_RAFT, labs, raftModule } from '../../../cli/labs.ts';
import { runUnderPlan } from './run-under-plan.ts';

interface Comparison {
  systems: ComparedSystem[];
  proportions: Proportion[];
}

async function comparison(...args: string[]): Promise<Comparison> {
  const { stdout, exitCode } = await labs(['compare', ...args, '--reporter', 'json']);
  expect(exitCode).toBe(0);
  return JSON.parse(stdout) as Comparison;
}

async function compare(...args: string[]): Promise<Record<string, ComparedSystem>> {
  const { systems } = await comparison(...args);
  return Object.fromEntries(systems.map((system) => [system.id, system]));
}

test('one comparison shows what the lectures say: every promise is kept, and what keeping it costs', async () => {
  const { systems, proportions } = await comparison('--requests', '1200');
  expect(systems.length).toBeGreaterThan(6);
  expect(systems.filter(({ verdict }) => verdict !== 'ok')).toEqual([]);
  const ratios = Object.fromEntries(proportions.map(({ what, ratio }) => [what, ratio]));
  const between = (least: number, most: number) => ({
    asymmetricMatch: (ratio: unknown) => typeof ratio === 'number' && ratio >= least && ratio <= most,
    toString: () => `between ${least} and ${most}`,
  });
  expect(ratios).toEqual({
    // With three servers, a write takes four messages in a row either way.
    'write latency, chain replication ÷ primary/backup': between(0.9, 1.5),
    // The paper's servers are 1 ms apart. These are oceans apart, but reads are still local.
    'Spanner: read/write ÷ read-only transaction latency': between(10, 2_000),
    'FaRM: write transaction latency ÷ 58 µs': between(0.25, 2),
    'write latency, Spanner ÷ FaRM': between(100, Number.POSITIVE_INFINITY),
    'COPS: write ÷ read latency': between(0.5, 2),
    'read latency, COPS ÷ eventual consistency': between(0.8, 1.25),
    'write latency, at-most-once ÷ best-effort': between(0.8, 1.25),
    // The backup stands in another region.
    'write latency, VMware FT ÷ single server': between(1.2, 4),
    'key/value over Raft: write ÷ read latency': between(0.7, 1.4),
    'sharded key/value: write ÷ read latency': between(0.7, 1.4),
    'ZooKeeper: write latency ÷ 1.2 ms': between(50, 500),
    'read latency, chain replication ÷ CRAQ': between(10, 1_000),
    'two-phase commit: disk writes per transaction': between(2, 6),
    'Frangipani: messages per request': between(1, 100),
    'memcache: write latency ÷ 100 ms': between(0.5, 2),
    'SUNDR: write ÷ read latency': between(0.5, 2),
    'write latency, Spanner ÷ COPS': between(100, Number.POSITIVE_INFINITY),
    'Bitcoin: confirmed write ÷ block interval': between(4, 9),
    'Multi-Paxos: disk writes per command': between(2.9, 3.5),
    // Five messages in a row against two, of which some stay in their region.
    'write latency, PBFT ÷ single server': between(1.5, 3),
  });
  const { kvraft, cops, bitcoin } = Object.fromEntries(systems.map((system) => [system.id, system]));
  expect(cops?.writeMs?.p99).toBeLessThan(10);
  // Every majority of a key/value service over Raft includes another region.
  expect(kvraft?.writeMs?.p50).toBeGreaterThan(60);
  expect(kvraft?.diskWritesPerOp).toBeGreaterThan(1);
  expect(bitcoin?.throughputPerS).toBeLessThan(1);
});

test('the table fits 80 columns, and says what eventual consistency costs', async () => {
  const { stdout } = await labs(['compare', 'cops', 'eventual', '--workload', 'photos']);
  expect(stdout).toMatchInlineSnapshot(`
    "workload  20 photo albums, each with an access control list and a comment
    topology  three regions: us-east, us-west, eu
    faults    no faults
    runs      seed 1; 48 clients, with requests at random times

    system     promise                           read    write    messages      idle
    cops       causal-plus, convergence kept   483 µs   473 µs      8 / 14         0
        6 servers and the clients at 3 sites; 2,728 answers to 20 s of load
        never waits for another site, but reads may be stale
        2.63 % of the reads were stale, by up to 314 ms
    eventual   convergence kept                478 µs   459 µs      8 / 10         0
        6 servers and the clients at 3 sites; 2,728 answers to 20 s of load
        the history is not even causally consistent
        2.44 % of the reads were stale, by up to 349 ms

    read, write  median latency, in virtual time
    messages     caused by one read / one write; an RPC is two messages
    idle         messages per second without any request
    "
  `);
});

test('without a solved lab, kvraft is the built-in one, and shardkv says what it needs before any table', async () => {
  const cwd = folderWith({});
  const builtIn = await labs(['compare', 'kvraft', '--requests', '20', '--clients', '3'], { cwd });
  expect(builtIn.stderr).toContain('note: using the built-in kvraft, because this folder has no solution');
  expect(builtIn.stdout).toMatch(/^kvraft +linearizability kept/m);
  expect(builtIn.stdout).toMatch(/^ {4}first leader in (us-east|us-west|eu)$/m);
  for (const args of [
    ['craq', 'shardkv'],
    ['kvraft', '--submission', '.'],
  ]) {
    const { exitCode, stdout, stderr } = await labs(['compare', ...args], { cwd });
    expect([exitCode, stdout]).toEqual([2, '']);
    expect(stderr).toMatch(/runs your own code, .*\nhint: .*--submission DIR/);
  }
});

test('an unsolved lab is left out unless it is named, and code that does not build is never replaced', async () => {
  const ready = (folder: string) =>
    readySystems(
      ['kvraft', 'shardkv'].map(findSystem),
      { folder, config: loadConfig(folder) },
      { areSystemsNamed: false, isFolderNamed: false },
    );
  expect(await ready(packagePath('templates', 'workspace'))).toMatchObject([{ programs: { module: 'kvraft' } }]);
  await expect(ready(folderWith({ 'raft.ts': '', 'kvraft.ts': 'export {' }))).rejects.toMatchObject({
    code: 'build-error',
  });
});

test('the page of a majority attack shows the fork, and no chart', async () => {
  const page = join(folderWith({}), 'attack.html');
  await labs(['compare', 'bitcoin', '--faults', 'attacker-majority', '--html', page]);
  const text = readFileSync(page, 'utf8');
  expect(text).toContain('<h1>Under this fault, Bitcoin loses sequential consistency.</h1>');
  expect(text).toMatch(/abandoned, with \d+ payments/);
  expect(text).not.toContain('<canvas');
});

test('the same seed is the same comparison', async () => {
  const digests = async () =>
    Object.values(await compare('cops', 'farm', '--requests', '300')).map(({ digest }) => digest);
  expect(await digests()).toEqual(await digests());
});

test('a region that is cut off does not hold up COPS, and what it promises is kept', async () => {
  const { cops } = await compare('cops', '--workload', 'photos', '--faults', 'region-cut', '--requests', '1000');
  expect(cops).toMatchObject({ claims: ['causal-plus', 'convergence'], verdict: 'ok', availability: 1 });
});

test('FaRM goes on in milliseconds when a primary crashes', async () => {
  const { farm } = await compare('farm', '--workload', 'bank', '--faults', 'primary-crash', '--requests', '200');
  expect(farm).toMatchObject({ claims: ['strict-serializability'], verdict: 'ok' });
  expect(farm?.availability).toBeGreaterThan(0.98);
});

test('a role that no system has is a warning, and every system runs in three regions by default', async () => {
  const line = 'compare gfs --workload records --role head --requests 10 --clients 3 --reporter json';
  const { exitCode, stdout, stderr } = await labs(line.split(' '));
  expect(stderr).toContain("warning: no server of gfs has the role 'head', so no fault would be injected; known: ");
  expect(JSON.parse(stdout)).toMatchObject({ topology: 'three-regions' });
  expect(exitCode).toBe(0);
});

test('bad input is explained', async () => {
  const errors = await Promise.all(
    [
      ['spaner'],
      ['--workload', 'reads'],
      ['--topology', 'moon'],
      ['--faults', 'fire'],
      ['cops', '--workload', 'bank'],
    ].map(async (args) => {
      const { exitCode, stderr } = await labs(['compare', ...args]);
      return `${exitCode} ${stderr.replace(/known: .*/, 'known: …')}`;
    }),
  );
  expect(errors).toMatchInlineSnapshot(`
    [
      "2 error: there is no system 'spaner'
    hint:  did you mean 'spanner'? known: …
    ",
      "2 error: there is no workload 'reads'
    hint:  did you mean 'records'? known: …
    ",
      "2 error: there is no topology 'moon'
    hint:  known: …
    ",
      "2 error: there is no fault plan 'fire'
    hint:  known: …
    ",
      "2 error: cops cannot run the workload 'bank'
    hint:  the workload needs transactions of read and add; systems that can run it: 2pc, farm, spanner, sundr, bitcoin, ethereum
    ",
    ]
  `);
});

test('a rolling restart finds a copy that is incomplete, which a single crash does not', async () => {
  const patches = [{ file: 'chain/memory.ts', find: 'this.store.committedValues()', replace: '[]' }];
  const plan = { workload: 'write-heavy', topology: 'datacenter', faults: 'rolling-restart', seed: 1, requests: 200 };
  expect((await runUnderPlan('primary-backup', plan)).verdict).toBe('ok');
  expect((await runUnderPlan('primary-backup', { ...plan, faults: 'primary-crash' }, patches)).verdict).toBe('ok');
  expect((await runUnderPlan('primary-backup', plan, patches)).verdict).toBe('illegal');
});

test('a system that spins is stopped, and has broken its promise', async () => {
  const find = 'const slot = this.#log.append(command);';
  const patches = [{ file: 'paxos/replica.ts', find, replace: `setInterval(() => {}, 1); ${find}` }];
  const plan = { workload: 'read-heavy', topology: 'three-regions', faults: 'none', seed: 1, clients: 24 };
  expect(await runUnderPlan('paxos', plan, patches)).toMatchObject({
    broken: 'progress',
    reason: expect.stringMatching(/^the system is livelocked, so the run was stopped: [\d,]+ messages and timers in /),
  });
});

test('a submission with an endless loop is stopped', async () => {
  const cwd = folderWith({
    'grading.config.json': JSON.stringify({ version: 1, limits: { stepCpuMs: 500 } }),
    'raft.ts': raftModule(`return ${IDLE_RAFT};`),
    'kvraft.ts': 'export function makeKVServer() { for (;;); } export function makeClerk() { for (;;); }',
  });
  const { exitCode, stderr } = await labs(['compare', 'kvraft', '--submission', '.'], { cwd });
  expect(stderr).toContain('error: kvraft was stopped at seed 1: one step has taken 1.5 s of CPU time');
  expect(exitCode).toBe(1);
});
