import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { TypeScriptSubmission } from '../../../src/languages/typescript/build/typescript-submission.ts';
import { TestRunner } from '../../../src/runner/execution/test-runner.ts';
import { entryOf } from '../../../src/scenarios/own-lab/record.ts';
import { scenarioTest } from '../../../src/scenarios/with-scenarios.ts';
import { folderWith } from '../../cli/labs.ts';
import { compile } from '../../user-scenarios.ts';

const read = (...path: string[]): string =>
  readFileSync(packagePath('tests', 'fixtures', 'course-labs', 'tickets', ...path), 'utf8');

type Change = readonly [string, string];
const NONE: Change = ['', ''];

async function play(body: string, inLab: Change, inSolution: Change) {
  const source = `${read('lab.ts').replace(...inLab)}lab.test('counter/mine', async (cluster) => { ${body} });`;
  const { script, scenarios, lab } = await compile(source);
  const folder = folderWith({ 'tickets.ts': read('solution', 'tickets.ts').replace(...inSolution) });
  for (const name of ['raft.ts', 'raft'])
    cpSync(packagePath('reference', 'labs', name), join(folder, name), { recursive: true });
  const runner = new TestRunner({
    submission: await new TypeScriptSubmission(folder, {}).load([entryOf(lab)]),
    limits: { memoryMb: 512, stepCpuMs: 3000, cpuS: 120 },
    consoleFd: undefined,
  });
  const declared = scenarios.find(({ name }) => name.endsWith('/mine'));
  try {
    return (await runner.grade({ test: scenarioTest({ ...declared, script, lab, points: 1 }), seed: 1 })).run;
  } finally {
    await runner.close();
  }
}

const LEADER = 'await cluster.leader();';
const TWO_GROUPS: Change = ['nodes: { ', "nodes: { spare: { make: 'makeServer', count: 3, runsRaft: true }, "];
const NO_MAJORITY = `cluster.crash(...cluster.nodes.server.slice(1)); ${LEADER}`;
const AFTER_PARTITION = `const old = ${LEADER} cluster.partition([old]); const next = ${LEADER}
  assert.ok(next !== old && cluster.nodes.server.includes(next));`;

test.for<[string, string, Change, Change, string, string]>([
  ['follows the majority', AFTER_PARTITION, NONE, NONE, 'passed', ''],
  ['blames nobody without a majority', NO_MAJORITY, NONE, NONE, 'inconclusive', 'no majority'],
  ['needs Raft', LEADER, [', runsRaft: true', ''], NONE, 'inconclusive', 'needs nodes that run Raft'],
  ['needs a kind among several', LEADER, TWO_GROUPS, NONE, 'inconclusive', 'several kinds'],
  ['knows the kinds', "await cluster.leader('servers');", NONE, NONE, 'inconclusive', "kind 'servers'"],
  ['needs the field raft', LEADER, NONE, ['{ raft, rpc', '{ rpc'], 'crashed', 'with the field raft'],
  [
    'sees two leaders of one term',
    LEADER,
    NONE,
    ['{ raft, rpc', '{ raft: { rpc: raft.rpc, getState: () => ({ term: 1, isLeader: true }) }, rpc'],
    'failed',
    'raft.election-safety',
  ],
])('leader() %s', async ([, body, inLab, inSolution, status, words]) => {
  const run = await play(body, inLab, inSolution);
  expect([run.status, JSON.stringify(run.failure)]).toEqual([status, expect.stringContaining(words)]);
});
