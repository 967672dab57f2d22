import { oneMillisecond } from '../../compare/topologies/one-millisecond.ts';
import type { Question } from '../question.ts';
import { Group } from '../raft/group.ts';
import { changedRaft, raftWith } from '../raft/raft-with.ts';

export const matchIndex: Question = {
  id: 'match-index',
  question:
    'What if the leader set matchIndex to the length of its log when a reply arrives? It has appended entry 2 while the reply to entry 1 was on its way.',
  whatIf: true,
  system: raftWith({}),
  topology: oneMillisecond,
  async play(stage) {
    const group = await Group.ledByS1(stage);
    group.crash('S3');
    group.delay('S2', 'S1', 30);
    await group.start('S1');
    group.lose('S1', 'S2');
    await group.start('S1');
    const [{ executed }, { log }] = [await group.view('S1'), await group.view('S2')];
    return executed.length > log.length
      ? 'S1 commits entry 2, which nobody else has'
      : `S1 commits entry ${executed.length} only`;
  },
  answer: 'S1 commits entry 1 only',
  ruleOff: {
    rule: 'a reply acknowledges prevLogIndex plus the entries that were sent (paper, Figure 2)',
    bug: 'A reply acknowledges the leader’s whole log.',
    patches: changedRaft('R22'),
  },
  anomaly: 'S1 commits entry 2, which nobody else has',
};
