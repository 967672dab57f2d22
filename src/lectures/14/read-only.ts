import { farm } from '../../compare/systems/farm.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { ManualTransaction } from '../manual-transaction.ts';
import type { Question } from '../question.ts';
import { namePrimaries } from './memory.ts';

export const readOnly: Question = {
  id: 'read-only',
  question:
    'x is 1 and y is 0. A transaction only reads, x and then y, without locks. In between, another one moves 1 from x to y. What does the reader get?',
  system: farm,
  topology: rack,
  async play(stage) {
    const [writer, reader] = stage.system.clients as [SimNode, SimNode];
    namePrimaries(stage, { writer, reader });
    const hand = new ManualTransaction(stage, reader);
    await stage.request(writer, { op: 'write', key: 'x', value: '1' }, { op: 'write', key: 'y', value: '0' });
    stage.begin();
    const x = await hand.read('x');
    await stage.request(writer, { op: 'write', key: 'x', value: '0' }, { op: 'write', key: 'y', value: '1' });
    const y = await hand.read('y');
    return (await hand.commit()) ? `x = ${x} and y = ${y}, as if there were 2` : 'an abort: it has to read again';
  },
  answer: 'an abort: it has to read again',
  ruleOff: {
    rule: 'the versions of all objects that were read are fetched once more before the commit (lecture 14, VALIDATE)',
    bug: 'Transactions that only read are not validated.',
    patches: [
      {
        file: 'farm/transaction.ts',
        find: 'return reads.size === 1 || this.#coordinator.areUnchanged(reads);',
        replace: 'return true;',
      },
    ],
  },
  anomaly: 'x = 1 and y = 1, as if there were 2',
};
