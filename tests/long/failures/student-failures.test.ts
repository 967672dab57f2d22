import { expect, test } from 'vitest';
import { labBug } from '../../../reference/planted-bugs/labs/index.ts';
import { known } from '../../../src/base/assert.ts';
import { Explanation } from '../../../src/failures/explain/explanation.ts';
import { hintFromExplanation } from '../../../src/failures/explain/hint-from-explanation.ts';
import { describeStep } from '../../../src/failures/record/describe-step.ts';
import { addCauses } from '../../../src/failures/root-cause/add-causes.ts';
import { Explainer } from '../../../src/failures/root-cause/explainer.ts';
import { definedTest } from '../../../src/labs/registry.ts';
import { makePlan } from '../../../src/round/plan/make-plan.ts';
import { runsOf } from '../../../src/round/plan/plan.ts';
import { runPlan } from '../../../src/runner/execution/run-plan.ts';
import type { SourcePatch } from '../../../src/runner/submission/source-patch.ts';
import { isSearch } from '../../../src/testkit/lab-test/lab-test.ts';
import { worded } from '../../../src/testkit/lab-test/worded.ts';
import { aimOf } from '../../../src/testkit/search/counterexamples/aim-of.ts';
import { recordedRun } from '../../scenario/search/broken-rules.ts';
import { runReference } from '../../scenario/services/run-scenario.ts';

const inFile = (file: string) => (find: string, replace: string) => ({ file, find, replace });
const [table, controller] = [inFile('shardkv1/shard-table.ts'), inFile('shardkv1/controller.ts')];
const [timer, store] = [inFile('raft/election-timer.ts'), inFile('kvsrv/versioned-store.ts')];

/** The failure of a test on the reference with changes, with the hint that `labs test` prints. */
async function failureWith(name: string, ...patches: SourcePatch[]) {
  const recorded = await recordedRun(name, patches);
  const failure = known(recorded.failure ?? undefined, `failure of ${name}`);
  return worded({ ...failure, hint: hintFromExplanation(new Explanation(recorded.run, failure), failure).text });
}

test('a group that rejects a repeated InstallShard is among the usual causes of its failure', async () => {
  const { hint } = await failureWith(
    'shardkv1/groups/many-join-leave-unreliable',
    table(
      'if (num > this.shards[place]!.num) {',
      "if (num === this.shards[place]!.num) return { err: 'ErrOutdated' };\nif (num > this.shards[place]!.num) {",
    ),
    controller(
      "await to.callUntilAnswered('InstallShard', { shard, num, entries });",
      "if ((await to.callUntilAnswered<FreezeReply>('InstallShard', { shard, num, entries })).err !== 'OK') await new Promise(() => {});",
    ),
  );
  expect(hint).toMatch(/repeat|duplicate|retr|again/);
});

test('a controller that takes ErrMaybe for a lost race hears of ErrMaybe', async () => {
  const put = 'await configs.put(PLANNED, JSON.stringify(config), planned.version)';
  const { hint } = await failureWith(
    'shardkv1/groups/late-steps',
    controller(`${put};`, `if ((${put}) !== 'OK') return { ...config, num: -1 };`),
  );
  expect(hint).toContain('ErrMaybe');
});

test('election timeouts below the round trip are named, and no voter is blamed for its rejections', async () => {
  const { hint } = await failureWith(
    'raft/election/split-votes',
    timer('MIN_MS = 400', 'MIN_MS = 10'),
    timer('MAX_MS = 800', 'MAX_MS = 20'),
  );
  expect(hint).toContain('election timeout');
  expect(hint).not.toMatch(/(rejects|refuses) RequestVote/);
});

test('a server is not blamed for what it forgets when the test erases its disk', async () => {
  const votesTwice = inFile('raft/request-vote.ts')(' && isVoteFree(server, args.candidateId)', '');
  const { run, failure } = await recordedRun('raft/election/split-votes', [...labBug('R47').patches, votesTwice]);
  const boots = run.record.steps.filter(({ told }) => told === 'boot');
  expect(boots.length).toBeGreaterThan(3);
  expect(boots.filter(({ isRestart }) => isRestart)).toEqual([]);
  expect(hintFromExplanation(new Explanation(run, failure), failure).text).toMatchInlineSnapshot(`
    "at 8,415 ms, server 2 also votes for server 1 in term 15
    set votedFor on every vote, including a candidate’s vote for itself; deny other candidates while it is set, and clear it only when currentTerm increases (Figure 2, RequestVote)"
  `);
});

test('a follower that always truncates fails the search of 3B, also if entries travel only with heartbeats', async () => {
  const leader = inFile('raft/leader.ts');
  const patches = [
    ...labBug('R19').patches,
    leader('if (pacing.isWaiting) return;', 'if (peer >= 0) return;'),
    leader(
      'of server.others) void appendEntries(server, peer, []);',
      'of server.others) void appendEntries(server, peer, server.log.entriesFrom(server.nextIndex[peer]!, ENTRIES_MAX));',
    ),
  ];
  const { workspace, tests } = makePlan('test', ['3B'], { course: '2026', reporter: 'json', search: true });
  const plannedRuns = runsOf({ tests }).filter(({ test }) => isSearch(test) || test.name === 'raft/log/basic-agree');
  const submission = await workspace.submission.load([plannedRuns[0].test.entry], { patches });
  const code = { submission, limits: workspace.config.limits, consoleFd: undefined };
  const results = await runPlan({ ...code, plannedRuns, jobs: 1, rules: { stopsAt: 'any' }, judges: true });
  const explainer = new Explainer(code);
  const found = (await addCauses(results, explainer).finally(() => explainer.close())).find(
    ({ isFind }) => isFind,
  )?.run;
  expect(found?.failure?.kind).toBe('safety');
  expect(found?.rules?.broken?.rule).toBe('raft.leader-completeness/truncate-on-conflict');
  expect(JSON.stringify(found?.failure?.rootCause)).toMatch(/removes index \d+.* although no entry conflicts/);
});

test('a stub whose start() returns index -1 as leader fails, and is not said to crash', async () => {
  const stub = inFile('raft.ts')('index: server.log.lastIndex,', 'index: -1,');
  const { status, failure } = await runReference(definedTest('raft/log/basic-agree'), [stub]);
  expect(status).toBe('failed');
  expect(failure?.actual).toContain('"index":-1');
  expect(`${failure?.message} ${failure?.hint}`).not.toMatch(/crash|stack/);
});

test.each([
  [
    'put',
    store('if (version !== current)', "if (version === 2) return { err: 'ErrNoKey' };\nif (version !== current)"),
  ],
  ['get', store('return entry === undefined ?', 'return entry === undefined || entry.version === 2 ?')],
])('a %s that finds no key is not said to have returned a stale value', async (op, forgets) => {
  const { message, actual } = await failureWith('kvsrv/put-concurrent-reliable', forgets);
  expect(actual).toMatch(/ErrNoKey|→ no value/);
  expect(message).toBe(`a ${op} did not find a key that an earlier put had created`);
});

test('a follower that gets InstallSnapshot is said to install it, not merely to save a snapshot', async () => {
  const { run } = await recordedRun('raft/snapshots/vote-after-snapshot', []);
  const step = run.record.steps.find(
    (each) => each.told === 'rpc' && run.messageOf(each)?.method === 'InstallSnapshot' && each.persists,
  );
  expect(describeStep(run, known(step, 'step')).text).toMatch(/installs the snapshot of server \d up to index \d+/);
});

test('a leader that sends a lost entry again only with the next command fails the search', async () => {
  const search = definedTest('raft/log/search');
  const givesUp = inFile('raft/leader.ts')(
    'args, reply);\n  }\n  catchUp(server, peer);',
    'args, reply);\n  }\n  if (args.entries.length > 0 || !reply.success || server.commitIndex === server.log.lastIndex) catchUp(server, peer);',
  );
  const seeds = Array.from({ length: 200 }, (_, seed) => seed).filter(
    (seed) => aimOf(seed, search.premises) === 'lost-entry',
  );
  const messages: (string | undefined)[] = [];
  for (const seed of seeds.slice(0, 3))
    messages.push((await runReference(search, [givesUp], {}, seed)).failure?.message);
  expect(messages.join()).toContain('does not commit a command that it has accepted');
});
