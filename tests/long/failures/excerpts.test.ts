import { describe, expect, test } from 'vitest';
import { STYLE_BUGS } from '../../../reference/styles/bugs/index.ts';
import { whyNoNativeMachine } from '../../../src/languages/go/build/go-test/machines.ts';
import { labs } from '../../cli/in-process.ts';
import { changedReference } from '../../go/changed-reference.ts';
import { handout2026 } from '../../go/handout-2026.ts';
import { hasGo } from '../../go/has-go.ts';
import { buggyReference, commitsOldTerms, inFile } from '../../scenario/search/buggy.ts';
import { planted } from './explain-bug.ts';

/** A report in a pipe, without line numbers and indentation. */
async function reportOf(cwd: string, ...words: string[]): Promise<string> {
  const { stdout } = await labs(['test', ...words, '--jobs', '1'], { cwd });
  return stdout.replaceAll(/(?<=\.(?:go|ts)):\d+(:\d+)?|(?<=^[> ]) *\d+(?= │)/gm, '').replaceAll(/ +/g, ' ');
}

describe('in TypeScript', () => {
  test('a crash has its operands, and labs explain the write behind them', async () => {
    const leader = inFile('raft/leader.ts');
    const cwd = buggyReference(
      leader('Math.max(server.nextIndex[peer]! - 1, log.lastIncludedIndex);', 'server.nextIndex[peer]! - 1;'),
      // Only the first heartbeat of a round throws, so the last round of the loop has the wrong values.
      leader(
        'server.nextIndex[peer] = Math.max(',
        'if (peer === server.others[0])\n    server.nextIndex[peer] = 0;\n  else server.nextIndex[peer] = Math.max(',
      ),
    );
    const report = await reportOf(cwd, '2B/basic-agree', '--seeds', '1');
    expect(report).toMatch(/const entry = this.entries.*\n.*index = -1.*\n> │ if \(entry === undefined\) throw/);
    const { stdout } = await labs(['explain', '--var', 'nextIndex'], { cwd });
    expect(stdout).toMatch(/nextIndex\[\d\] 1 → 0 \[raft\/leader\.ts:\d+\]/);
  });

  test('a wrong step without a place shows the predicate that its check has asked, with its values', async () => {
    const report = await reportOf(buggyReference(commitsOldTerms), '2C/figure-8-commit', '--seeds', '1');
    expect(report).toMatch(/in mayCommitByCounting \(a guess\)\n(.*\n)*.*return index > 0;\n │ ───── 2\n/);
  });
});

describe.skipIf(!hasGo())('in WebAssembly', () => {
  test('a snapshot that overtakes an entry shows both senders', async () => {
    const { test: name, heartbeats: patches } = STYLE_BUGS.find(
      ({ bug }) => bug === 'a snapshot is applied by a goroutine of its own',
    );
    const { folder } = planted({ solution: 'heartbeats', test: name, patches });
    const report = await reportOf(folder, name, '--course', '2022');
    const [before, after] = report.split(/^Before that, another line has sent to the service:$/m);
    for (const side of [before, after]) expect(side, report).toMatch(/│ .*out <- /);
  });

  test('a paused line is shown with what has changed meanwhile', async () => {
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
    const report = await reportOf(cwd, '2B/swarm', '--search');
    expect(report).toMatch(/│ rf.mu.Lock\(\) \/\/ the gap → paused before this line/);
    // Without a proof, the report has only one excerpt.
    const { stdout } = await labs(['explain', '--all'], { cwd });
    expect(stdout).toMatch(/^Meanwhile, server \d changes .*rf.(role|currentTerm) from .* to /m);
  });
});

describe.skipIf(!hasGo() || whyNoNativeMachine())('in a native run', () => {
  test('a panic has its operands, and labs explain the write behind them', async () => {
    const cwd = handout2026({ 'raft1/replication.go': ['rf.nextIndex[peer] = index + 1', 'rf.nextIndex[peer] = 77'] });
    const report = await reportOf(cwd, 'TestBasicAgree3B', '--course', 'handout', '--seeds', '1');
    expect(report).toMatch(/^> │ .*\n │ .*\b76\b/m);
    const { stdout } = await labs(['explain', '--course', 'handout', '--var', 'nextIndex'], { cwd });
    expect(stdout).toMatch(/nextIndex\[\d\] \d+ → 77 \[\S*replication\.go:\d+\]/);
  });

  test('a lock that is never released shows its holder and a waiter', async () => {
    const cwd = handout2026({
      'raft1/raft.go': [
        'rf.mu.Unlock()\n\t\trf.applyCh <- msg\n\t\trf.mu.Lock()',
        'make(chan bool) <- msg.CommandValid',
      ],
    });
    const report = await reportOf(cwd, 'TestBasicAgree3B', '--course', 'handout', '--seeds', '1');
    expect(report).toMatch(/→ took the lock\n(.*\n)*> │ make\(chan bool\) <- .* → blocks with the lock/);
    expect(report).toMatch(/│ rf.mu.Lock\(\) → waits for it/);
  });
});
