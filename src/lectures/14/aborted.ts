import { farm } from '../../compare/systems/farm.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { ManualTransaction } from '../manual-transaction.ts';
import type { Question } from '../question.ts';
import { namePrimaries } from './memory.ts';

export const aborted: Question = {
  id: 'aborted',
  question:
    'FaRM transaction T1 has locked y to write it, and then finds that x, which it has read, has changed. What becomes of T1, and of y?',
  system: farm,
  topology: rack,
  async play(stage) {
    const [one, two, reader] = stage.system.clients as [SimNode, SimNode, SimNode];
    namePrimaries(stage, { T1: one, T2: two, reader });
    const hand = new ManualTransaction(stage, one);
    await hand.read('x');
    await hand.write('y', 'from the aborted one');
    await stage.write(two, 'x', 'changed');
    const isCommitted = await hand.commit();
    const { y } = await stage.read(reader, 'y');
    return `T1 is ${isCommitted ? 'committed' : 'aborted'}, y is ${y ?? 'as before'}`;
  },
  answer: 'T1 is aborted, y is as before',
  ruleOff: 'F06',
  anomaly: 'T1 is aborted, y is from the aborted one',
};
