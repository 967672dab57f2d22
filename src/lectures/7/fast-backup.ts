import { oneMillisecond } from '../../compare/topologies/one-millisecond.ts';
import type { Question } from '../question.ts';
import { Group } from '../raft/group.ts';
import { changedRaft, figureOf, raftWith } from '../raft/raft-with.ts';

const endingIn = (term: number): number[] => [4, ...Array.from({ length: 10 }, () => term)];
const LOGS = { S1: endingIn(5), S2: endingIn(6), S3: endingIn(6) };

export const fastBackup: Question = {
  id: 'fast-backup',
  question:
    'S2 is elected. S1 has ten entries of term 5 that must be overwritten. With the fast backup of the lecture, how many AppendEntries does S1 reject?',
  figure: figureOf(LOGS),
  system: raftWith({ servers: LOGS }),
  topology: oneMillisecond,
  async play(stage) {
    const group = new Group(stage);
    let refusals = 0;
    stage.world.observers.add({
      onReply: (_rpc, reply) => void (refusals += Number(JSON.parse(reply).success === false)),
    });
    await group.elect('S2');
    return `S1 refuses ${refusals} of them`;
  },
  answer: 'S1 refuses 1 of them',
  ruleOff: {
    rule: 'a rejection carries XTerm and XIndex, so that the leader skips a whole term (lecture 7, how to roll back quickly)',
    bug: 'The leader backs up one entry per RPC, as in Figure 2.',
    patches: changedRaft('R26'),
  },
  anomaly: 'S1 refuses 10 of them',
};
