import { oneMillisecond } from '../../compare/topologies/one-millisecond.ts';
import type { Question } from '../question.ts';
import { Group } from '../raft/group.ts';
import { changedRaft, figureOf, raftWith } from '../raft/raft-with.ts';

const LOGS = { S1: [5, 6, 7], S2: [5, 8], S3: [5, 8] };

export const longestLog: Question = {
  id: 'longest-log',
  question:
    'Why not elect the server with the longest log? The entry of term 8 is on a majority, and may be committed. S1, whose log is longer but lacks that entry, starts an election.',
  figure: figureOf(LOGS),
  whatIf: true,
  system: raftWith({ servers: LOGS }),
  topology: oneMillisecond,
  async play(stage) {
    const group = new Group(stage);
    await group.timeOut('S1');
    await group.start('S1');
    const [{ isLeader }, { log }] = [await group.view('S1'), await group.view('S2')];
    return `S1 ${isLeader ? 'wins' : 'loses'}, and the entry of term 8 ${log.includes(8) ? 'stays' : 'is overwritten'}`;
  },
  answer: 'S1 loses, and the entry of term 8 stays',
  ruleOff: {
    rule: 'the log with the higher last term is more up to date, whatever its length (lecture 7, election restriction)',
    bug: 'Voters compare the lengths of logs.',
    patches: changedRaft('R07'),
  },
  anomaly: 'S1 wins, and the entry of term 8 is overwritten',
};
