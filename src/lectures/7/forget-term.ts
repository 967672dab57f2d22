import { oneMillisecond } from '../../compare/topologies/one-millisecond.ts';
import type { Question } from '../question.ts';
import { Group } from '../raft/group.ts';
import { changedRaft, raftWith } from '../raft/raft-with.ts';

export const forgetTerm: Question = {
  id: 'forget-term',
  question:
    'What if a server forgot currentTerm in a crash? S2 helps to elect S3 for term 2, and reboots. Then S1, the leader of term 1, sends it an entry.',
  whatIf: true,
  system: raftWith({}),
  topology: oneMillisecond,
  async play(stage) {
    const group = await Group.ledByS1(stage);
    group.partition(['S1'], ['S2', 'S3']);
    await group.elect('S3');
    group.partition(['S1', 'S2'], ['S3']);
    await group.restart('S2');
    await group.start('S1');
    return (await group.view('S1')).executed.length > 0
      ? 'S2 obeys, and the deposed S1 commits an entry that S3 lacks'
      : 'S2 refuses, and S1 commits nothing';
  },
  answer: 'S2 refuses, and S1 commits nothing',
  ruleOff: {
    rule: 'a server saves currentTerm, so that it follows no superseded leader (lecture 7, why currentTerm?)',
    bug: 'A server that reboots uses the term of its last entry as currentTerm.',
    patches: changedRaft('forgets-term'),
  },
  anomaly: 'S2 obeys, and the deposed S1 commits an entry that S3 lacks',
};
