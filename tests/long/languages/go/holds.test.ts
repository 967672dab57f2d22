import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { known } from '../../../../src/base/assert.ts';
import { raftStepsOf } from '../../../../src/failures/record/raft-steps.ts';
import { findCourse } from '../../../../src/labs/courses/registry.ts';
import { findSubmission } from '../../../../src/languages/find-submission.ts';
import type { ReportDocument, TestReport } from '../../../../src/report/document.ts';
import { TestRunner } from '../../../../src/runner/execution/test-runner.ts';
import { parseToken } from '../../../../src/runner/execution/token.ts';
import { RecordedRun } from '../../../../src/testkit/lab-test/observed-run/recorded-run.ts';
import { labs } from '../../../cli/in-process.ts';
import { changedReference } from '../../../go/changed-reference.ts';
import { hasGo } from '../../../go/has-go.ts';
import { testOnlyPorts } from '../../../go/only-ports.ts';
import { sharedWorkers } from '../../../shared-workers.ts';

testOnlyPorts();

async function runsIn(cwd: string, ...args: string[]): Promise<TestReport[]> {
  const { stdout, stderr } = await labs(
    [...args, ...(args[0] === 'test' ? ['--jobs', '1'] : []), '--reporter', 'json'],
    { cwd },
  );
  expect(stdout, stderr).not.toBe('');
  return (JSON.parse(stdout) as ReportDocument).parts.flatMap(({ tests }) => tests);
}

function codeAt(src: string, text: string): string | undefined {
  const [, file = '', line] = /(raft\/\w+\.go):(\d+)/.exec(text) ?? [];
  return readFileSync(join(src, file), 'utf8').split('\n')[Number(line) - 1];
}

describe.skipIf(!hasGo())('holds of goroutines', () => {
  test('find a check and an act in two critical sections; explain shows the hold, and shrink keeps it', async () => {
    const cwd = changedReference({
      'raft/replication.go': [
        'go rf.appendEntries(peer, rf.appendEntriesArgs(peer, nil), rf.underway[peer])',
        `go func(peer int) {
            rf.mu.Lock() // the gap
            args, call := rf.appendEntriesArgs(peer, nil), rf.underway[peer]
            rf.mu.Unlock()
            rf.appendEntries(peer, args, call)
          }(peer)`,
      ],
    });
    const [plain, ...held] = await runsIn(cwd, 'test', '2B/swarm', '--search');
    expect(plain).toMatchObject({ status: 'passed', points: 1, earned: 1 });
    const failed = known(
      held.find(({ failure }) => failure !== null),
      'run with holds that fails',
    );
    expect(failed.failure?.property).toBe('only leaders send entries');
    expect(codeAt(cwd, failed.failure?.actual ?? '')).toContain('// the gap');

    const token = `2B/swarm@${failed.seed}~holds.1`;
    const screen = await labs(['explain', token], { cwd });
    expect(codeAt(cwd, /pauses goroutine .*/.exec(screen.stdout)?.[0] ?? '')).toContain('// the gap');
    const explained = await labs(['explain', token, '--all'], { cwd });
    expect(codeAt(cwd, /ms #\d+ +server \d {2}pauses goroutine .*/s.exec(explained.stdout)?.[0] ?? '')).toContain(
      '// the gap',
    );

    await labs(['shrink', token, '--runs', '30', '--output', 'small.json'], { cwd });
    const { holds } = JSON.parse(readFileSync(join(cwd, 'small.json'), 'utf8')).variation as {
      holds: { at: string }[];
    };
    expect([...new Set(holds.map(({ at }) => codeAt(cwd, at)))]).toEqual([expect.stringContaining('// the gap')]);
    const [replayed] = await runsIn(cwd, 'replay', 'small.json');
    expect(codeAt(cwd, replayed?.failure?.actual ?? '')).toContain('// the gap');

    // The holds that were drawn give the same run as a list.
    const plannedRun = parseToken(findCourse('2022'), token);
    const submission = await findSubmission(cwd).load([plannedRun.test.entry]);
    const limits = { memoryMb: 1_024, stepCpuMs: 60_000, cpuS: 600 };
    const runner = new TestRunner({ submission, limits, consoleFd: undefined, workers: sharedWorkers });
    try {
      const { run: drawn } = await runner.run(plannedRun);
      const list = drawn.holds?.map(({ hold }) => hold) ?? [];
      const listed = await runner.run({ ...plannedRun, variation: { ...plannedRun.variation, holds: list } }, 'events');
      expect([drawn.digest, listed.run.digest]).toEqual([failed.digest, failed.digest]);

      // The rules of Raft read a record with the same caution as a run: a held goroutine may go on at any reply.
      const { groups } = raftStepsOf(new RecordedRun(known(listed.observations.record, 'record')));
      const replies = groups.flatMap(({ steps }) => steps).filter(({ returned }) => returned !== undefined);
      const duringHolds = replies.filter(({ node, atMs }) =>
        drawn.holds?.some(({ hold, atMs: fromMs }) => hold.node === node && fromMs < atMs && atMs < fromMs + hold.ms),
      );
      expect(new Set(duringHolds.map(({ mayBeLate }) => mayBeLate))).toEqual(new Set([true]));
      expect(replies.some(({ mayBeLate }) => !mayBeLate)).toBe(true);
    } finally {
      runner.close();
    }
  });

  test('do no harm to the reference, and are no part of the course’s suite', async () => {
    const cwd = changedReference({});
    const runs = await runsIn(cwd, 'test', '2A/many-elections', '2C/swarm', '--search');
    expect(runs.filter(({ status, findings }) => status !== 'passed' || findings !== undefined)).toEqual([]);
    expect(runs.filter(({ strategy }) => strategy === 'holds.1')).toHaveLength(3);
    const ofCourse = await runsIn(cwd, 'test', '2A/many-elections', '--suite', 'course');
    expect(ofCourse.map(({ strategy }) => strategy)).toEqual([undefined, undefined]);
  });
});

describe.skipIf(!hasGo())('Kill', () => {
  const TOKEN = '2C/persist-1@1';

  test('is called at a crash; a later panic and a race with it are findings, and the run stays the same', async () => {
    const cwd = changedReference({
      'raft/raft.go': [
        'func (rf *Raft) Kill() {\n',
        'func (rf *Raft) Kill() {\nrf.peers = rf.peers[:0] // no lock\n',
        'return rf.dead.Load()',
        'return false',
      ],
      'raft/election.go': ['\tvotes := 1\n', '\tvotes := 1\n_ = rf.peers[rf.me] // after the timeout\n'],
    });
    const [[run], [reference]] = [
      await runsIn(cwd, 'replay', TOKEN),
      await runsIn(changedReference({}), 'replay', TOKEN),
    ];
    expect(run).toMatchObject({ status: 'passed', digest: reference?.digest });
    const placesOf = (reason: string) =>
      run?.findings?.filter((finding) => finding.reason === reason).flatMap(({ stack }) => stack) ?? [];
    expect(codeAt(cwd, placesOf('after Kill').join())).toContain('// after the timeout');
    expect(placesOf('data race').join()).toContain('(*Raft).Kill');

    const [strict] = await runsIn(cwd, 'replay', TOKEN, '--strict');
    expect(strict).toMatchObject({ status: 'crashed', failure: { property: 'no panic after Kill' } });
  });
});
