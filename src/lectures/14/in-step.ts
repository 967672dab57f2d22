import { farm } from '../../compare/systems/farm.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { ManualTransaction } from '../manual-transaction.ts';
import type { Question } from '../question.ts';
import { namePrimaries } from './memory.ts';

export const inStep: Question = {
  id: 'in-step',
  question: 'x is 0. T1 and T2 both do x = x + 1, in lockstep. How many are told “committed”, and what is x?',
  system: farm,
  topology: rack,
  async play(stage) {
    const [one, two, reader] = stage.system.clients as [SimNode, SimNode, SimNode];
    namePrimaries(stage, { T1: one, T2: two, reader });
    const hands = [new ManualTransaction(stage, one), new ManualTransaction(stage, two)];
    const increment = async (hand: ManualTransaction) =>
      hand.write('x', String(Number((await hand.read('x')) ?? 0) + 1));
    await Promise.all(hands.map(increment));
    const committed = (await Promise.all(hands.map((hand) => hand.commit()))).filter(Boolean).length;
    const { x } = await stage.read(reader, 'x');
    return `${committed} told “committed”, x = ${Number(x ?? 0)}`;
  },
  answer: '1 told “committed”, x = 1',
  ruleOff: 'F05',
  anomaly: '2 told “committed”, x = 1',
};
