import { oneMillisecond } from '../../compare/topologies/one-millisecond.ts';
import type { Question } from '../question.ts';
import { Group } from '../raft/group.ts';
import { changedRaft, figureOf, raftWith } from '../raft/raft-with.ts';

const LOGS = { S1: [5, 6, 7], S2: [5], S3: [5] };

export const nextTerm: Question = {
  id: 'next-term',
  question:
    'S1 was elected for terms 6 and 7, but replicated no entry from those terms. It crashes, and S2 and S3 reboot with logs that end in term 5. For which term is S2 elected?',
  figure: figureOf(LOGS),
  system: raftWith({ servers: LOGS, term: 7 }),
  topology: oneMillisecond,
  async play(stage) {
    const group = new Group(stage);
    group.crash('S1');
    await group.restart('S2', 'S3');
    await group.elect('S2');
    const { term } = await group.view('S2');
    return `for term ${term}, which ${LOGS.S1.includes(term) ? 'has had a leader already' : 'is new'}`;
  },
  answer: 'for term 8, which is new',
  ruleOff: {
    rule: 'a majority has learned of term 7 while voting, and has saved it (lecture 7)',
    bug: 'A server that reboots uses the term of its last entry as currentTerm.',
    patches: changedRaft('forgets-term'),
  },
  anomaly: 'for term 6, which has had a leader already',
};
