import { expect, test } from 'vitest';
import { REPORTED_BUGS } from '../../../../reference/planted-bugs/reported/index.ts';
import { definedTest } from '../../../../src/labs/registry.ts';
import { VERDICTS } from '../../../../src/runner/verdict/points.ts';
import { runReference } from '../../../scenario/services/run-scenario.ts';

/** Bug → a test that catches it. */
const CAUGHT_BY: Record<string, string> = {
  'duplicate-checked-on-arrival-only': 'kvraft/service/retry-at-new-leader',
  'leader-reads-locally': 'kvraft/service/one-partition',
  'sessions-not-in-snapshot': 'kvraft/snapshots/retry-after-restore',
  'restart-skips-snapshot': 'kvraft/snapshots/snapshot-recover',
  'wrong-leader-means-not-done': 'kvraft1/service/swarm',
  'new-leader-reads-too-early': 'kvraft1/service/swarm',
  'versions-not-in-snapshot': 'kvraft1/snapshots/snapshot-recover',
  'lock-taken-unnoticed': 'kvsrv/one-client-unreliable',
  'retried-put-reports-failure': 'kvsrv/unreliable-net',
  'put-guesses-from-value': 'kvsrv/unreliable-net',
  'attempts-write-in-place': 'mapreduce/crash-in-write',
  'temporary-file-among-output': 'mapreduce/crash-in-write',
  'attempts-share-temporary-file': 'mapreduce/straggler',
  'both-attempts-count': 'mapreduce/straggler',
  'word-constructor': 'mapreduce/wc',
  'vote-of-earlier-term-counts': 'raft/election/swarm',
  'heartbeat-clears-vote': 'raft/election/many-elections',
  'own-vote-not-recorded': 'raft/election/many-elections',
  'leader-votes-and-stays': 'raft/election/many-elections',
  'repeated-vote-counts-twice': 'raft/election/one-voter',
  'candidate-follows-older-leader': 'raft/log/fail-agree',
  'commit-needs-one-more': 'raft/log/follower-failure',
  'commit-past-checked-entries': 'raft/log/swarm',
  'commit-before-log-check': 'raft/log/leader-failure',
  'match-index-starts-at-first-entry': 'raft/log/swarm',
  'wrong-quorum-for-even-size': 'raft/log/swarm',
  'heartbeat-cuts-log': 'raft/log/overtaken-append',
  'follower-acknowledges-whole-log': 'raft/log/start-in-flight',
  'earlier-term-commits-by-counting': 'raft/persistence/figure-8-commit',
  'term-and-vote-lost': 'raft/persistence/persist-1',
  'candidacy-not-saved': 'raft/persistence/persist-2',
  'rollback-without-conflict': 'raft/persistence/swarm',
  'snapshot-keeps-conflicting-entries': 'raft/snapshots/swarm',
  'longer-log-refuses-snapshot': 'raft/snapshots/swarm',
  'snapshot-drops-matching-entries': 'raft/snapshots/overtaken-snapshot',
  'snapshot-behind-applied-entries': 'raft/snapshots/swarm',
  'snapshot-saved-before-state': 'raft/snapshots/swarm',
  'entries-after-snapshot-refused': 'raft/snapshots/snapshot-basic',
  'first-entries-appended-after-snapshot': 'raft/snapshots/swarm',
  'candidate-with-empty-log-has-term-zero': 'raft/snapshots/snapshot-install',
  'leader-reads-compacted-entry': 'raft/snapshots/snapshot-install',
  'restart-applies-from-zero': 'raft/snapshots/snapshot-install-crash',
  'lost-snapshot-not-sent-again': 'raft/snapshots/snapshot-install-unreliable',
  'voter-with-empty-log-has-term-zero': 'raft/snapshots/vote-after-snapshot',
  'snapshot-has-term-of-next-entry': 'raft/snapshots/vote-after-snapshot',
  'request-ids-without-server': 'rsm/swarm',
  'deposed-leader-keeps-requests': 'rsm/leader-partition',
  'rebalance-in-map-order': 'shardctrler/same-config-on-servers',
  'sessions-stay-behind': 'shardkv/concurrent-1',
  'handover-dies-with-leader': 'shardkv/concurrent-3',
  'shard-installed-twice': 'shardkv/late-copies',
  'snapshot-merged-into-shards': 'shardkv/miss-change',
  'restarted-group-commits-nothing': 'shardkv/restart-after-handover',
  'late-install-revives-shard': 'shardkv1/concurrent/swarm',
  'clerk-keeps-dead-group': 'shardkv1/groups/late-steps',
  'running-write-passes-freeze': 'shardkv1/groups/late-steps',
  'move-given-up-while-source-down': 'shardkv1/recovery/join-leave',
  'late-install-overwrites': 'shardkv1/recovery/recover-ctrler',
};

/** No test catches these, because the labs require neither a timeout in the clerk nor a group of one server. */
const MISSED = ['clerk-waits-for-cut-off-leader', 'single-server-never-commits'];

const CAUGHT = REPORTED_BUGS.filter(({ id }) => !MISSED.includes(id));

for (const { id, patches } of CAUGHT) {
  test(`${CAUGHT_BY[id]} catches ${id}`, async () => {
    const { status } = await runReference(definedTest(CAUGHT_BY[id]), patches, { checks: 'strict' });
    expect(VERDICTS[status]).toBe('failed');
  });
}
