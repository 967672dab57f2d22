import { singleDecree } from '../../compare/systems/paxos.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { Question } from '../question.ts';
import { Blackboard } from './blackboard.ts';

export const lateAccept: Question = {
  id: 'late-accept',
  question:
    'All acceptors have answered prepare 1 and then prepare 2. What if they still accepted accept(1, A), before accept(2, B) arrives?',
  whatIf: true,
  system: singleDecree,
  topology: rack,
  async play(stage) {
    const board = new Blackboard(stage);
    await board.prepare(1, [1, 2, 3]);
    await board.prepare(2, [1, 2, 3]);
    await board.accept(1, 'A', [1, 2]);
    await board.accept(2, 'B', [2, 3]);
    return board.outcome;
  },
  answer: 'only B is chosen',
  ruleOff: {
    rule: 'an acceptor refuses numbers below its last promise (Paxos Made Simple, section 2.2)',
    bug: 'An acceptor accepts every proposal.',
    patches: [{ file: 'paxos/acceptor.ts', find: 'if (n < this.np) return { ok: false, np: this.np };', replace: '' }],
  },
  anomaly: 'A is chosen, and then B',
};
