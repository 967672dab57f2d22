import { oneMillisecond } from '../../compare/topologies/one-millisecond.ts';
import type { Question } from '../question.ts';
import { Group } from '../raft/group.ts';
import { changedRaft, figureOf, raftWith } from '../raft/raft-with.ts';
import { FIGURE_7 } from './figures.ts';

export const noVeto: Question = {
  id: 'no-veto',
  question:
    'Figure 7 of the Raft paper: the leader is dead, and server (a) starts an election. The log of (d) has a higher last term, and its rejection arrives first. Can (d) keep (a) from winning?',
  figure: figureOf(FIGURE_7),
  system: raftWith({ servers: FIGURE_7, term: 8 }),
  topology: oneMillisecond,
  async play(stage) {
    const group = new Group(stage);
    group.crash('L');
    for (const voter of ['b', 'c', 'e', 'f']) group.delay(voter, 'a', 1);
    await stage.sleep(1);
    stage.begin();
    await group.timeOut('a');
    return (await group.view('a')).isLeader ? 'no: a wins without d' : 'yes: a gives up';
  },
  answer: 'no: a wins without d',
  ruleOff: {
    rule: 'a candidate needs a majority, and no particular vote (lecture 7)',
    bug: 'A candidate gives up at the first rejection.',
    patches: changedRaft('veto'),
  },
  anomaly: 'yes: a gives up',
};
