import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { changeFiles } from '../../../../bench/change-files.mjs';
import { packagePath } from '../../../../src/base/package-path.ts';
import { folderWith, labs } from '../../../cli/labs.ts';
import { changedReference } from '../../../go/changed-reference.ts';
import { hasGo } from '../../../go/has-go.ts';
import { testOnlyPorts } from '../../../go/only-ports.ts';

testOnlyPorts();

async function failureIn(cwd: string, id: string, ...options: string[]) {
  const config = { version: 1, course: '2022', limits: { cpuS: 2, stepCpuMs: 1_000 } };
  writeFileSync(join(cwd, 'grading.config.json'), JSON.stringify(config));
  const { stdout, stderr } = await labs(['test', id, '--seeds', '1', '--jobs', '1', '--reporter', 'json', ...options], {
    cwd,
  });
  expect(stdout, stderr).not.toBe('');
  const { status, failure } = JSON.parse(stdout).parts[0].tests[0];
  return { status, ...failure };
}

const head = 'func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) {';
const ENDLESS_HANDLER = { 'raft/replication.go': [head, `${head}\n\tfor i := 0; i != 1; i += 2 {\n\t}`] };

const WAITS = /clerk \d has been in (put|append|get)\(".*\) since [\d,]+ ms; the last reply to it, by server \d to /;

test('an endless loop that only a short run reaches fails the test in the sandbox', async () => {
  const cwd = folderWith({});
  cpSync(packagePath('reference', 'labs'), cwd, { recursive: true });
  const start = 'server.electionTimer.restart();';
  changeFiles(cwd, { 'raft.ts': [start, `${start}\n  if (env.peers.length % 2 === 0) for (;;);`] });
  expect(await failureIn(cwd, '2A/swarm', '--host', 'process')).toMatchObject({
    status: 'livelock',
    rule: 'all.steps-end',
  });
});

describe('a run that reaches its CPU limit says why', () => {
  test.each(['vm', 'process'])('for a clerk in TypeScript that never accepts a reply, on the host %s', async (host) => {
    const cwd = folderWith({});
    cpSync(packagePath('reference', 'labs'), cwd, { recursive: true });
    const retry = 'for (let i = 0; i < 3e6; i++) this.requests += i % 2;\n      await pause(1);\n      continue;';
    changeFiles(cwd, { 'rsm/server-group.ts': ['if (reply) return reply;', retry] });
    const { status, property, actual, stack } = await failureIn(cwd, '3A/basic', '--host', host);
    expect([status, property]).toEqual(['timeout', 'runs end']);
    expect(actual).toMatch(WAITS);
    expect(stack.slice(0, 1)).toEqual(host === 'vm' ? [expect.stringMatching(/server-group\.ts:53:/)] : []);
  });

  test.skipIf(!hasGo())('for one in Go', async () => {
    const retry =
      'reply.Err == "never" {\n\t\t\treturn reply\n\t\t}\n\t\tif bytes.Count(make([]byte, 5e6), nil) == 0 {';
    const cwd = changedReference({
      'rsm/client.go': [
        'reply.Err != ErrWrongLeader {\n\t\t\treturn reply\n\t\t}\n\t\ttime',
        `${retry}\n\t\t}\n\t\ttime`,
        'import (',
        'import ("bytes";',
      ],
    });
    const { status, property, actual, stack } = await failureIn(cwd, '3A/basic');
    expect([status, property]).toEqual(['timeout', 'runs end']);
    expect(actual).toMatch(WAITS);
    expect(actual).toMatch(/with [\d,]+ RPCs, \d+ % of them \w+\.\w+; the last reply/);
    expect(stack).toEqual(['at (rsm/client.go:78)']);
  });

  test.skipIf(!hasGo())('for an endless loop in Go, during which time passes', async () => {
    const cwd = changedReference(ENDLESS_HANDLER);
    const { status, property, stack } = await failureIn(cwd, '2A/initial-election');
    expect([status, property]).toEqual(['timeout', 'runs end']);
    expect(stack).toEqual(['at (raft/replication.go:168)']);
  });

  test.skipIf(!hasGo())('for a step in Go that never ends', async () => {
    // Time would pass after a million iterations, but these are too slow to get that far.
    const endless = `${head}\n\tfor i, b := 0, make([]byte, 1e5); i != 1; i += 2 { bytes.Count(b, nil) }`;
    const cwd = changedReference({
      'raft/replication.go': [head, endless, 'package raft', 'package raft; import "bytes"'],
    });
    const { status, actual, stack } = await failureIn(cwd, '2A/initial-election');
    expect(status).toBe('livelock');
    expect(actual).toMatch(/the step of server \d began at \d+ ms, with the RPC Raft\.AppendEntries/);
    expect(stack).toEqual(['at (raft/replication.go:168)']);
  });
});

test.each(['vm', 'process'])('servers that poll do not pay for the simulator, on the host %s', async (host) => {
  const cwd = folderWith({});
  cpSync(packagePath('reference', 'labs'), cwd, { recursive: true });
  const start = 'server.electionTimer.restart();';
  changeFiles(cwd, { 'raft.ts': [start, `${start}\nfor (let i = 0; i < 10; i++) setInterval(() => {}, 1);`] });
  expect(await failureIn(cwd, '2A/many-elections', '--host', host)).toEqual({ status: 'passed' });
});

test.skipIf(!hasGo())('a worker in Go may compute for long, and start a goroutine for each record', async () => {
  const work = `if task.Number == 0 {
    began, sum, records := time.Now(), 0, make(chan int)
    for i := 0; i < 5e8; i++ { sum += i }
    if time.Since(began) > time.Second { panic(sum) }
    for started := ""; len(started) != 5000; started += "x" { go func() { records <- 1 }() }
    for i := 0; i < 5000; i++ { <-records }
  }`;
  const cwd = changedReference({ 'mr/worker.go': ['\tparts :=', `${work}\n\tparts :=`, '"sort"', '"sort"; "time"'] });
  const { stdout } = await labs(['replay', '1/wc@1', '--course', '2022', '--reporter', 'json'], { cwd });
  expect(JSON.parse(stdout).parts[0].tests[0]).toMatchObject({ status: 'passed', failure: null });
});

test.skipIf(!hasGo())(
  'handlers in endless loops share a core, and their statements are not recorded for long',
  async () => {
    const cwd = changedReference(ENDLESS_HANDLER);
    const { stdout } = await labs(['replay', '2A/initial-election@1', '--reporter', 'json'], { cwd });
    const { failure } = JSON.parse(stdout).parts[0].tests[0];
    expect(failure.stack).toEqual([expect.stringContaining('raft/replication.go:168')]);
    // With a core for each handler, the run has more than 3,000 events.
    expect(failure.event).toBeLessThan(1_500);
    const { stderr } = await labs(['explain', '2A/initial-election@1', '--at', '500'], { cwd });
    expect(stderr).toMatch(/recorded only before event \d\d\b/);
  },
);
