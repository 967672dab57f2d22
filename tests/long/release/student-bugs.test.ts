import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { known } from '../../../src/base/assert.ts';
import { makePlan } from '../../../src/round/plan/make-plan.ts';
import { runsOf } from '../../../src/round/plan/plan.ts';
import { TestRunner } from '../../../src/runner/execution/test-runner.ts';
import { parseToken, tokenOf } from '../../../src/runner/execution/token.ts';
import { partOf } from '../../../src/testkit/lab-test/lab-test.ts';
import type { RunFailure } from '../../../src/testkit/lab-test/test-run.ts';
import { worded } from '../../../src/testkit/lab-test/worded.ts';
import { labs } from '../../cli/in-process.ts';
import { type Changes, changedReference, resultIn } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';
import { testOnlyPorts } from '../../go/only-ports.ts';
import { sharedWorkers } from '../../shared-workers.ts';

testOnlyPorts();

/** A bug from the fix commits of public solutions, written anew as a change of the reference. */
interface StudentBug {
  name: string;
  changes: Changes;
  /** The run that finds the bug with Go 1.27.5. With another version, another run of its part may find it. */
  token: string;
  course?: string;
  message: RegExp;
  property?: string;
  isRace?: true;
  /** Present if a default run of the part is too short to find the bug. */
  options?: { seeds: string };
  /** A piece of a line that the failure names. */
  line?: string;
}

const BUGS: readonly StudentBug[] = [
  {
    name: 'reports-are-counted',
    changes: {
      'mr/coordinator.go': [
        ...['\tfiles   []string\n', 'files []string\nmapsDone, reducesDone int\n'],
        ...['return isDone(c.maps) && isDone(c.reduces)', 'return c.reducesDone >= len(c.reduces)'],
        ...['c.maps[task.Number] = completed', 'c.maps[task.Number] = completed; c.mapsDone++'],
        ...['c.reduces[task.Number] = completed', 'c.reduces[task.Number] = completed; c.reducesDone++'],
        ...['if isDone(c.maps) {', 'if c.mapsDone >= len(c.maps) {'],
        ...['if isDone(tasks) {', 'if c.reducesDone >= len(c.reduces) {'],
      ],
    },
    token: '1/crash-in-write@1',
    message: /^after [\d.]+ s, the job’s output files had missing or wrong lines$/,
  },
  {
    name: 'get-without-mutex',
    changes: {
      'kvsrv1/server.go': ['kv.mu.Lock()\n\tdefer kv.mu.Unlock()\n\t*reply = kv.store.Get(', '*reply = kv.store.Get('],
    },
    token: '2/put-concurrent-reliable@1',
    isRace: true,
    message: /^a data race on kv\.store$/,
    line: '*reply = kv.store.Get(',
  },
  {
    name: 'retry-hides-no-key',
    changes: { 'kvsrv1/client.go': ['isRetry && reply.Err == rpc.ErrVersion', 'isRetry && reply.Err != rpc.OK'] },
    token: '2/swarm@1',
    message: /^a put returned ErrMaybe, although no server replied with ErrVersion$/,
  },
  {
    name: 'timer-told-under-lock',
    changes: {
      'raft1/election.go': [
        'func (rf *Raft) ticker() {',
        `func (rf *Raft) ticker() {
	for !rf.killed() {
		select {
		case <-rf.heard:
		case <-time.After(randomElectionTimeout()):
			rf.mu.Lock()
			if rf.role != leader {
				rf.startElection()
			}
			rf.mu.Unlock()
		}
	}
}

func (rf *Raft) unusedTicker() {`,
        ...['{ rf.lastHeard = time.Now() }', '{ rf.heard <- struct{}{} }'],
        ...['\trf.resetElectionTimer()\n\trf.electionTimeout = randomElectionTimeout()\n', ''],
      ],
      'raft1/raft.go': [
        ...['\telectionTimeout time.Duration\n', 'electionTimeout time.Duration\nheard chan struct{}\n'],
        ...['rf.lastHeard, rf.electionTimeout = time.Now(), randomElectionTimeout()', 'rf.heard = make(chan struct{})'],
      ],
    },
    token: '3A/many-elections@3~holds.1',
    message: /is stuck: a lock is held while a goroutine waits for a channel$/,
    property: 'no deadlock',
    line: 'rf.heard <- struct{}{}',
  },
  {
    name: 'kill-closes-channel',
    changes: {
      'raft1/raft.go': [
        ...['\tdefer close(rf.applyCh)\n', ''],
        ...[
          'rf.dead.Store(true)\n\trf.canApply.Signal()',
          'rf.dead.Store(true)\nrf.canApply.Signal()\nclose(rf.applyCh)',
        ],
      ],
    },
    token: '4A/shutdown@3~holds.1',
    course: '2025',
    message: /crashed after Kill: .*send on closed channel/,
    line: 'rf.applyCh <- msg',
  },
  {
    name: 'start-refusal-ignored',
    changes: {
      'kvraft1/rsm/rsm.go': ['if !isLeader {\n\t\trsm.mu.Unlock()', 'if false && !isLeader {\nrsm.mu.Unlock()'],
    },
    token: '4A/swarm@1',
    message: /^no server completed a submitted request$/,
  },
  {
    name: 'waiter-after-start',
    changes: {
      'kvraft1/rsm/rsm.go': [
        ...['rsm.mu.Lock()\n\tindex, term, isLeader', 'index, term, isLeader'],
        'if !isLeader {\n\t\trsm.mu.Unlock()\n\t\treturn rpc.ErrWrongLeader, nil\n\t}',
        'if !isLeader {\nreturn rpc.ErrWrongLeader, nil\n}\nrsm.mu.Lock()',
      ],
    },
    token: '4A/shutdown@4~holds.1',
    message: /^no server completed a submitted request$/,
    line: 'rsm.mu.Lock()',
  },
  {
    name: 'superseded-controller-insists',
    changes: { 'shardkv1/shardctrler/shardctrler.go': ['if sck.Query().Num >= num {', 'if false {'] },
    token: '5C/search@1013',
    options: { seeds: '5' },
    message: /its last RPC went to a server that is down/,
  },
];

/** The first failure or data race among the runs of `labs test` for a token's part. The token's own run comes first. */
async function firstFailure(
  src: string,
  { token, options, isRace = false, course = '2026' }: StudentBug,
): Promise<RunFailure | undefined> {
  const plan = makePlan('test', [partOf(token)], {
    search: /~holds|\/search@/.test(token),
    submission: src,
    course,
    originals: false,
    reporter: 'json',
    ...options,
  });
  const { workspace } = plan;
  const planned = runsOf(plan);
  const wanted = tokenOf(parseToken(workspace.config.course, token));
  const first = known(
    planned.find((plannedRun) => tokenOf(plannedRun) === wanted),
    `${token} in the plan`,
  );
  const { entry } = first.test;
  const plannedRuns = [
    first,
    ...planned.filter((plannedRun) => plannedRun !== first && plannedRun.test.entry === entry),
  ];
  const submission = await workspace.submission.load([entry], { isInstrumented: isRace });
  const runner = new TestRunner({
    submission,
    limits: workspace.config.limits,
    consoleFd: undefined,
    workers: sharedWorkers,
  });
  try {
    for (const plannedRun of plannedRuns) {
      const { run } = await runner.grade({ ...plannedRun, seeksRaces: isRace });
      const found = run.failure ?? run.findings?.find(({ race }) => race !== undefined);
      if (found !== undefined) return worded(found);
    }
    return undefined;
  } finally {
    runner.close();
  }
}

function linesNamedIn(src: string, text = ''): string {
  const files = readdirSync(src, { recursive: true, encoding: 'utf8' });
  const lines = [...text.matchAll(/(\w+\/\w+\.go):(\d+)/g)].map(([, end, line]) => {
    const file = known(
      files.find((path) => path.endsWith(end)),
      end,
    );
    return readFileSync(join(src, file), 'utf8').split('\n')[Number(line) - 1];
  });
  return lines.join('\n');
}

describe.skipIf(!hasGo())('a bug that students have had in Go', () => {
  test.each(BUGS)('$name is found by labs test of its part, with --search if it needs a pause', async (bug) => {
    const { changes, token, message, property, line } = bug;
    const src = changedReference(changes, token.startsWith('1/') ? 'until 2024' : 'since 2025');
    const failure = await firstFailure(src, bug);
    expect(failure?.message).toMatch(message);
    if (property !== undefined) expect(failure?.property).toBe(property);
    if (line !== undefined) expect(linesNamedIn(src, failure?.stack)).toContain(line);
  });

  test('is not blamed on a mutex that only orders the appliers while the test stops the service', async () => {
    const src = changedReference({
      'raft/raft.go': [
        ...['go rf.applier()', 'go rf.applier()\ngo rf.applier()'],
        ...['\tdefer close(rf.applyCh)\n', ''],
        ...['\tpersister *Persister\n', 'persister *Persister\nturn sync.Mutex\n'],
        ...['var msg ApplyMsg', 'rf.mu.Unlock(); rf.turn.Lock(); rf.mu.Lock()\nvar msg ApplyMsg'],
        ...['rf.canApply.Wait()', 'rf.canApply.Wait(); rf.turn.Unlock()'],
        ...['rf.applyCh <- msg', 'rf.applyCh <- msg; rf.turn.Unlock()'],
      ],
      'raft/replication.go': [
        'if !rf.log.matches(args.PrevLogIndex, args.PrevLogTerm) {',
        `if args.PrevLogIndex < rf.log.lastIncludedIndex {
		reply.XLen = args.PrevLogIndex
		rf.mu.Unlock(); time.Sleep(heartbeatInterval); rf.mu.Lock() // The pause only keeps the run short.
		return
	}
	if !rf.log.matches(args.PrevLogIndex, args.PrevLogTerm) {`,
      ],
    });
    const { failure } = await resultIn(src, ['2D/follower-trims-first']);
    expect(failure?.actual).toMatch(/the test has stopped the service of server \d, and meanwhile.* a lock is held/);
    expect(failure?.hint).toContain('prevLogIndex');
    expect(`${failure?.message} ${failure?.hint}`).not.toMatch(/lock|applyCh/);
  });

  test('of a lower-case field is shown where it is read, and no step that acts on the zero is accused', async () => {
    const cwd = changedReference({
      'raft/replication.go': [
        '\tLeaderCommit int',
        'leaderCommit int',
        'LeaderCommit:',
        'leaderCommit:',
        'args.LeaderCommit',
        'args.leaderCommit',
      ],
    });
    const { stdout } = await labs(['explain', '2B/basic-agree@1'], { cwd });
    expect(stdout).toMatch(
      /^✗ .* gets AppendEntries, and reads the unexported field leaderCommit, which RPCs do not send/m,
    );
    expect(stdout.match(/^✗/gm)).toHaveLength(1);
  });

  test('of unlocking twice is shown with the deferred call and the other one', async () => {
    const cwd = changedReference({
      'raft/election.go': [
        '\t\trf.becomeLeader()\n\t}\n}\n\n// RequestVote',
        'rf.becomeLeader()\nrf.mu.Unlock()\n}\n}\n\n// RequestVote',
      ],
    });
    const { stdout } = await labs(['explain', '2A/initial-election@1'], { cwd });
    expect(stdout).toMatch(
      /^(?=.*79: defer rf\.mu\.Unlock\(\) → unlocks a mutex that is not locked).*90: rf\.mu\.Unlock\(\)/s,
    );
  });

  test('of counting a stale vote is shown in the goroutine that got the reply, not at the next RPC', async () => {
    const cwd = changedReference({ 'raft/election.go': [' || rf.currentTerm != args.Term', ''] });
    const { stdout } = await labs(['explain', '2A/swarm@1'], { cwd });
    const [mistake = ''] = /^✗.*/m.exec(stdout) ?? [];
    expect(mistake).toMatch(/counts a stale vote/);
    expect(stdout).toMatch(/^The code:\n +\S*election\.go:\d+, in requestVote/m);
    expect(stdout).toContain('if rf.role != candidate || !reply.VoteGranted {');
    expect(stdout).not.toContain('Raft.AppendEntries');
  });
});
