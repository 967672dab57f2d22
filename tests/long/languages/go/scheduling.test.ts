import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { folderWith, labs } from '../../../cli/labs.ts';
import { changedReference, resultIn } from '../../../go/changed-reference.ts';
import { hasGo } from '../../../go/has-go.ts';
import { MACHINES } from '../../../go/machines.ts';
import { testOnlyPorts } from '../../../go/only-ports.ts';

testOnlyPorts();

const POLLING = readFileSync(packagePath('tests', 'go', 'polling', 'polling.go'), 'utf8');
const VOTE = 'reply *RequestVoteReply) {\n\trf.mu.Lock()\n';
const DEFER = '\tdefer rf.mu.Unlock()\n';

const TESTS = `package raft
import ("sync"; "testing"; "time")
type config struct { t *testing.T; start time.Time }
func begin(t *testing.T) *config { cfg := &config{t: t}; cfg.start = time.Now(); return cfg }
func (cfg *config) checkTimeout() {
	if !cfg.t.Failed() && time.Since(cfg.start) > 20*time.Second { cfg.t.Fatal("too slow") }
}
func (cfg *config) cleanup() { cfg.checkTimeout() }
func keep(mu *sync.Mutex) { mu.Lock() }
func block() {
	var mu sync.Mutex
	keep(&mu)
	go func() { for i := 0; i < 60; i++ { time.Sleep(time.Second) }; mu.Unlock() }()
	mu.Lock()
}
func TestPolling(t *testing.T) { checkGoroutines() }
func TestOverdue(t *testing.T) { defer begin(t).cleanup(); block() }
func TestWithoutLimit(t *testing.T) { block() }
func TestAfterLimit(t *testing.T) { begin(t).cleanup(); block() }
`;

describe.skipIf(!hasGo())('goroutines', () => {
  test('may poll in a loop of any form, and hand a lock to another one', async () => {
    const src = changedReference({
      'raft/polling.go': POLLING,
      'raft/raft.go': ['go rf.ticker()', 'go func() { checkGoroutines(); rf.ticker() }()'],
      'raft/election.go': [VOTE + DEFER, `${VOTE}defer func() { go rf.mu.Unlock() }()\n`],
    });
    expect((await resultIn(src, ['2A/initial-election'])).failure).toBeNull();
  });

  test('a handler that returns with a lock held is shown that return', async () => {
    const granted = 'reply.VoteGranted = true\n';
    const src = changedReference({ 'raft/election.go': [VOTE + DEFER, VOTE, granted, `${granted}return // kept\n`] });
    const line = readFileSync(join(src, 'raft/election.go'), 'utf8').split('\n').indexOf('return // kept') + 1;
    const { failure } = await resultIn(src, ['2A/initial-election']);
    expect(failure?.message).toMatch(/^server \d is stuck: RequestVote returns with a lock held$/);
    expect(failure?.stack[1]).toBe(`at raft.(*Raft).RequestVote (raft/election.go:${line})`);
  });

  test('concurrent calls of Start overlap', async () => {
    const done = 'return rf.log.lastIndex(), rf.currentTerm, true';
    const receive = 'go rf.ticker(); go func() { for range kick { rf.GetState() } }()';
    const cwd = changedReference({
      'raft/kick.go': 'package raft\nvar kick = make(chan bool)\n',
      'raft/raft.go': [done, `kick <- true\n${done}`, 'go rf.ticker()', receive],
    });
    const line = 'test TestConcurrentStarts2B --suite course --seeds 10 --jobs 1 --no-race';
    const { stdout } = await labs(line.split(' '), { cwd });
    expect(stdout).toContain('a lock is held while a goroutine waits for a channel');
  });

  test.each(MACHINES)(
    'labs go test lets them poll, and ends a stuck test only when its tester would fail it (%s)',
    async (machine) => {
      const cwd = folderWith({ 'go.mod': 'module school\ngo 1.19\n', 'polling.go': POLLING, 'all_test.go': TESTS });
      const { stdout } = await labs(['go', 'test', '-machine', machine, '-jobs', '1', '-v', '-vet=off'], { cwd });
      expect(stdout.match(/(?<=^--- )\w+: \w+/gm), stdout).toEqual([
        'PASS: TestPolling',
        'FAIL: TestOverdue',
        'PASS: TestWithoutLimit',
        'PASS: TestAfterLimit',
      ]);
      expect(stdout).toContain('past the time limit of its tester');
      expect(stdout).toContain('labs: keep returns with a lock held');
    },
  );
});
