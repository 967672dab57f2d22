import { oneMillisecond } from '../../compare/topologies/one-millisecond.ts';
import type { Question } from '../question.ts';
import { Group } from '../raft/group.ts';
import { changedRaft, raftWith } from '../raft/raft-with.ts';

export const twoCandidates: Question = {
  id: 'two-candidates',
  question:
    'S1 and S3 cannot reach each other. Both start an election for term 1, and both request S2’s vote. Can the term have two leaders?',
  system: raftWith({}),
  topology: oneMillisecond,
  async play(stage) {
    const group = new Group(stage);
    group.partition(['S1'], ['S3']);
    await group.timeOut('S1');
    await group.timeOut('S3');
    const leaders = await group.leaders();
    return leaders.length === 1 ? `no: only ${leaders} gets the vote of S2` : `yes: ${leaders.join(' and ')} both lead`;
  },
  answer: 'no: only S1 gets the vote of S2',
  ruleOff: {
    rule: 'a server has one vote per term, and any two majorities share a server (lecture 5)',
    bug: 'A server votes for every candidate that asks.',
    patches: changedRaft('R01'),
  },
  anomaly: 'yes: S1 and S3 both lead',
};
