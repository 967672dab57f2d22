import { oneMillisecond } from '../../compare/topologies/one-millisecond.ts';
import type { Question } from '../question.ts';
import { Group } from '../raft/group.ts';
import { changedRaft, raftWith } from '../raft/raft-with.ts';

export const serverZero: Question = {
  id: 'server-zero',
  question:
    'A student’s code treats votedFor = 0 as “no vote”, and S1 has id 0. S1 and S3 both ask S2 for its vote in term 1. What does the test see?',
  whatIf: true,
  system: raftWith({}),
  topology: oneMillisecond,
  async play(stage) {
    const group = new Group(stage);
    group.partition(['S1'], ['S3']);
    await group.timeOut('S1');
    await group.timeOut('S3');
    const leaders = await group.leaders();
    return leaders.length === 1 ? `one leader, ${leaders}` : `two leaders in one term, ${leaders.join(' and ')}`;
  },
  answer: 'one leader, S1',
  ruleOff: {
    rule: 'a server has one vote per term, whatever the candidate’s id (paper, section 5.2)',
    bug: 'A vote for server 0 counts as none.',
    patches: changedRaft('R55'),
  },
  anomaly: 'two leaders in one term, S1 and S3',
};
