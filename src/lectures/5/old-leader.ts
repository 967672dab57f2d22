import { oneMillisecond } from '../../compare/topologies/one-millisecond.ts';
import type { Question } from '../question.ts';
import { Group, HEARTBEATS_MS } from '../raft/group.ts';
import { changedRaft, raftWith } from '../raft/raft-with.ts';

export const oldLeader: Question = {
  id: 'old-leader',
  question:
    'S1 was cut off, and S2 has been elected. Now S1 reaches the follower S3 again, but not S2. Does S1 find out that it has been deposed?',
  system: raftWith({}),
  topology: oneMillisecond,
  async play(stage) {
    const group = await Group.ledByS1(stage);
    group.partition(['S1'], ['S2', 'S3']);
    await group.elect('S2');
    stage.heal();
    group.partition(['S1'], ['S2']);
    await stage.sleep(HEARTBEATS_MS);
    return (await group.view('S1')).isLeader
      ? 'no: it still believes that it leads'
      : 'yes: S3 refuses its heartbeat, and it steps down';
  },
  answer: 'yes: S3 refuses its heartbeat, and it steps down',
  ruleOff: {
    rule: 'an old leader sees the new term in a reply to AppendEntries (lecture 5)',
    bug: 'A leader does not look at the term in replies.',
    patches: changedRaft('R38'),
  },
  anomaly: 'no: it still believes that it leads',
};
