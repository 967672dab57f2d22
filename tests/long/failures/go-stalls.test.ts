import { expect, test } from 'vitest';
import { labs } from '../../cli/in-process.ts';
import { type Changes, changedReference } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';
import { testOnlyPorts } from '../../go/only-ports.ts';

testOnlyPorts();

/** The report, which has one excerpt, and the explanation with the others. */
async function reportOf(name: string, changes: Changes): Promise<string> {
  const cwd = changedReference(changes, 'since 2025');
  const report = await labs(['test', name, '--course', '2026', '--jobs', '1'], { cwd });
  return report.stdout + (await labs(['explain', '--all', '--course', '2026'], { cwd })).stdout;
}

test.skipIf(!hasGo())('a clerk that asks a group which has left shows its callers and its loop', async () => {
  const report = await reportOf('TestJoinLeaveBasic5A', {
    'shardkv1/shardgrp/client.go': ['ck.Group.Get(key, rounds)', 'ck.Group.Get(key, 0)'],
  });
  expect(report).toMatch(
    /clerk \d +\S*Get to server-1-0, .* failed: down.*\n +#\d+ +faults +no majority of server-1-0/,
  );
  expect(report).toMatch(/client\.go:\d+, in Get: the call comes from.*│ +reply := ck\.Group\.Get\(key, 0\)/s);
  expect(report).toMatch(/group\.go:\d+, in .*│ +for /s);
});

test.skipIf(!hasGo())('a heartbeat that waits for the last reply of its follower shows that loop', async () => {
  const report = await reportOf('TestFigure8Unreliable3C', {
    'raft1/replication.go': [
      'go rf.sendHeartbeats(rf.currentTerm)',
      'for peer := range rf.peers {\nif peer != rf.me {\ngo rf.sendHeartbeats(rf.currentTerm, peer)\n}\n}',
      'sendHeartbeats(term int)',
      'sendHeartbeats(term, peer int)',
      'for peer := range rf.peers {\n\t\t\tif peer != rf.me {\n\t\t\t\tgo rf.appendEntries(peer, rf.appendEntriesArgs(peer, nil), rf.underway[peer])\n\t\t\t}\n\t\t}\n\t\trf.mu.Unlock()',
      'args, call := rf.appendEntriesArgs(peer, rf.log.from(rf.nextIndex[peer])), rf.underway[peer]\nrf.mu.Unlock()\nrf.appendEntries(peer, args, call)',
      'next > rf.log.lastIndex() {',
      'next > rf.log.lastIncludedIndex {',
    ],
  });
  expect(report).toMatch(
    /leads, but sends server \d nothing.*:\n +\S*replication\.go:\d+, in sendHeartbeats\n(.*(│|\.\.\.).*\n)*.*│ +rf\.appendEntries\(peer, args/,
  );
});
