import { oneMillisecond } from '../../compare/topologies/one-millisecond.ts';
import type { Question } from '../question.ts';
import { Group } from '../raft/group.ts';
import { changedRaft, figureOf, raftWith } from '../raft/raft-with.ts';
import { FIGURE_7 } from './figures.ts';

export const figure7: Question = {
  id: 'figure-7',
  question:
    'Figure 7 of the Raft paper: the leader L is dead, and a candidate needs four of seven votes. Which servers could be elected?',
  figure: figureOf(FIGURE_7),
  system: raftWith({ servers: FIGURE_7, term: 8 }),
  topology: oneMillisecond,
  async play(stage) {
    const group = new Group(stage);
    const candidates = ['a', 'b', 'c', 'd', 'e', 'f'];
    const elections: { candidate: string; voters: string[]; isLeader: boolean }[] = [];
    group.crash('L');
    for (const candidate of candidates) {
      await group.timeOut(candidate);
      const views = await Promise.all(candidates.map((server) => group.view(server)));
      const voters = candidates.filter((_, i) => views[i]?.votedFor === candidate);
      elections.push({ candidate, voters, isLeader: views.some(({ isLeader }) => isLeader) });
      // Every candidate finds the logs of the figure.
      await Promise.all(candidates.map((server) => stage.call(stage.node(server), 'reset')));
      await group.restart(...candidates);
    }
    stage.begin();
    for (const { candidate, voters, isLeader } of elections)
      stage.note(`${candidate} ${isLeader ? 'wins' : 'loses'} with the votes of ${voters.join(', ')}`);
    return `these can win: ${elections.flatMap(({ candidate, isLeader }) => (isLeader ? candidate : [])).join(', ')}`;
  },
  answer: 'these can win: a, c, d',
  ruleOff: {
    rule: 'a server votes only for a candidate whose log is at least as up to date as its own (lecture 7, The Question)',
    bug: 'Voters do not look at logs.',
    patches: changedRaft('R06'),
  },
  anomaly: 'these can win: a, b, c, d, e, f',
};
