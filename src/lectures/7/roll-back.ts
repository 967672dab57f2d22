import { oneMillisecond } from '../../compare/topologies/one-millisecond.ts';
import type { Question } from '../question.ts';
import { Group } from '../raft/group.ts';
import { changedRaft, figureOf, raftWith } from '../raft/raft-with.ts';

const LOGS = { S1: [3], S2: [3, 3, 4], S3: [3, 3, 5] };

export const rollBack: Question = {
  id: 'roll-back',
  question:
    'The logs show the term of each entry. S3 is elected for term 6, and appends an entry. What does the log of S2 hold afterwards?',
  figure: figureOf(LOGS),
  system: raftWith({ servers: LOGS }),
  topology: oneMillisecond,
  async play(stage) {
    const group = new Group(stage);
    await group.elect('S3');
    await group.start('S3');
    return `S2 has ${(await group.view('S2')).log.join(' ')}, and the leader ${(await group.view('S3')).log.join(' ')}`;
  },
  answer: 'S2 has 3 3 5 6, and the leader 3 3 5 6',
  ruleOff: {
    rule: 'a follower rejects entries unless prevLogTerm matches, and the leader backs up until it does (lecture 7)',
    bug: 'A follower does not compare prevLogTerm.',
    patches: changedRaft('R59'),
  },
  anomaly: 'S2 has 3 3 4 6, and the leader 3 3 5 6',
};
