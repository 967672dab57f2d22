import { oneMillisecond } from '../../compare/topologies/one-millisecond.ts';
import type { Question } from '../question.ts';
import { Group } from '../raft/group.ts';
import { changedRaft, raftWith } from '../raft/raft-with.ts';

export const voteNotCleared: Question = {
  id: 'vote-not-cleared',
  question:
    'A student’s servers keep votedFor when they see a higher term. The first election works. What happens when that leader crashes?',
  whatIf: true,
  system: raftWith({ hasTimers: true }),
  topology: oneMillisecond,
  async play(stage) {
    const group = await Group.ledByS1(stage);
    group.crash('S1');
    return (await group.leaderWithin(2_000)) === undefined
      ? 'no second leader is elected'
      : 'another server is elected';
  },
  answer: 'another server is elected',
  ruleOff: {
    rule: 'votedFor belongs to one term, and is reset in the next (paper, Figure 2)',
    bug: 'The vote of an old term still binds a server.',
    patches: changedRaft('R05'),
  },
  anomaly: 'no second leader is elected',
};
