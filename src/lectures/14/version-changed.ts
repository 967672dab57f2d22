import { farm } from '../../compare/systems/farm.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { ManualTransaction } from '../manual-transaction.ts';
import type { Question } from '../question.ts';
import { namePrimaries } from './memory.ts';

export const versionChanged: Question = {
  id: 'version-changed',
  question:
    'x is 0, and T2 reads it, to add 1. Then T1 does all of x = x + 1, and releases the lock. Now T2 wants to lock x. Does T2 commit?',
  system: farm,
  topology: rack,
  async play(stage) {
    const [one, two, reader] = stage.system.clients as [SimNode, SimNode, SimNode];
    namePrimaries(stage, { T1: one, T2: two, reader });
    const [t1, t2] = [new ManualTransaction(stage, one), new ManualTransaction(stage, two)];
    const increment = async (hand: ManualTransaction) =>
      hand.write('x', String(Number((await hand.read('x')) ?? 0) + 1));
    await increment(t2);
    await increment(t1);
    await t1.commit();
    const isCommitted = await t2.commit();
    const { x } = await stage.read(reader, 'x');
    return `${isCommitted ? 'yes' : 'no, it aborts'}, and x = ${Number(x ?? 0)}`;
  },
  answer: 'no, it aborts, and x = 1',
  ruleOff: {
    rule: 'LOCK is refused if the version is not the one that the transaction has read (lecture 14, LOCK)',
    bug: 'A primary looks at the lock, and not at the version.',
    patches: [
      {
        file: 'farm/machine.ts',
        find: 'return (object.lock === null || object.lock === tx) && object.version === version;',
        replace: 'return object.lock === null || object.lock === tx || version < 0;',
      },
      {
        file: 'farm/machine.ts',
        find: 'writes.filter(({ address, version }) => this.#objectAt(address).version <= version);',
        replace: 'writes;',
      },
    ],
  },
  anomaly: 'yes, and x = 1',
};
