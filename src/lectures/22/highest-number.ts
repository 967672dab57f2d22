import { singleDecree } from '../../compare/systems/paxos.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { Question } from '../question.ts';
import { Blackboard } from './blackboard.ts';

export const highestNumber: Question = {
  id: 'highest-number',
  question:
    'In Paxos, S1 has accepted A with number 1, and S2 and S3 have accepted B with number 2. Proposer P3 hears of both from S1 and S3. What if it proposed the older value, A?',
  whatIf: true,
  system: singleDecree,
  topology: rack,
  async play(stage) {
    const board = new Blackboard(stage);
    await board.prepare(1, [1, 2, 3]);
    await board.accept(1, 'A', [1]);
    await board.propose(2, 'B', [2, 3]);
    await board.propose(3, 'C', [1, 3]);
    return board.outcome;
  },
  answer: 'only B is chosen',
  ruleOff: {
    rule: 'a proposer takes the accepted value with the highest number (Paxos Made Simple, section 2.2)',
    bug: 'A proposer takes the value with the lowest number.',
    patches: [{ file: 'paxos/round.ts', find: 'proposal.n > other.n', replace: 'proposal.n < other.n' }],
  },
  anomaly: 'B is chosen, and then A',
};
