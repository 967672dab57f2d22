import { oneMillisecond } from '../../compare/topologies/one-millisecond.ts';
import type { Question } from '../question.ts';
import { Group } from '../raft/group.ts';
import { changedRaft, figureOf, raftWith } from '../raft/raft-with.ts';
import { FIGURE_8 } from './figures.ts';

export const figure8: Question = {
  id: 'figure-8',
  question:
    'Figure 8: S1 leads term 4, and replicates its old entry from term 2 to S3. What if it committed the entry now, since a majority has it? Then S1 crashes, and S5 starts an election.',
  figure: figureOf(FIGURE_8),
  whatIf: true,
  system: raftWith({ servers: FIGURE_8 }),
  topology: oneMillisecond,
  async play(stage) {
    const group = new Group(stage);
    group.partition(['S1', 'S2', 'S3'], ['S4', 'S5']);
    await group.elect('S1');
    const [, first] = (await group.view('S1')).executed;
    group.crash('S1');
    stage.heal();
    await group.elect('S5');
    await group.start('S5');
    const [, second] = (await group.view('S5')).executed;
    return `as entry 2, S1 executes ${first === undefined ? 'nothing' : `that of term ${first}`}, and S5 that of term ${second}`;
  },
  answer: 'as entry 2, S1 executes nothing, and S5 that of term 3',
  ruleOff: {
    rule: 'a leader commits by counting replicas only for entries of its own term (paper, section 5.4.2)',
    bug: 'An entry of any term is committed when a majority has it.',
    patches: changedRaft('R21'),
  },
  anomaly: 'as entry 2, S1 executes that of term 2, and S5 that of term 3',
};
