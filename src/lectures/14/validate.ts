import { farm } from '../../compare/systems/farm.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { ManualTransaction } from '../manual-transaction.ts';
import type { Question } from '../question.ts';
import { namePrimaries } from './memory.ts';

export const validate: Question = {
  id: 'validate',
  question: 'x and y are 0. T1: if x is 0, then y = 1. T2: if y is 0, then x = 1. Can both be 1 in the end?',
  system: farm,
  topology: rack,
  async play(stage) {
    const [one, two, reader] = stage.system.clients as [SimNode, SimNode, SimNode];
    namePrimaries(stage, { T1: one, T2: two, reader });
    const run = async (client: SimNode, reads: string, writes: string) => {
      const hand = new ManualTransaction(stage, client);
      if ((await hand.read(reads)) === null) await hand.write(writes, '1');
      await stage.sleep(0.05);
      return hand.commit();
    };
    await Promise.all([run(one, 'x', 'y'), run(two, 'y', 'x')]);
    const { x, y } = await stage.read(reader, 'x', 'y');
    return x === '1' && y === '1' ? 'yes: x = 1 and y = 1' : 'no: at most one of them is 1';
  },
  answer: 'no: at most one of them is 1',
  ruleOff: 'F01',
  anomaly: 'yes: x = 1 and y = 1',
};
