import { spanner } from '../../compare/systems/spanner.ts';
import { threeRegions } from '../../compare/topologies/three-regions.ts';
import { ManualTransaction } from '../manual-transaction.ts';
import type { Question } from '../question.ts';
import { nameParties } from './leader-of.ts';

export const writeSkew: Question = {
  id: 'write-skew',
  question:
    'Two doctors are on call, x and y. In one transaction, each checks whether the other is on call, and if so goes home. Both do it at the same time. Who is left?',
  system: spanner,
  topology: threeRegions,
  async play(stage) {
    const [one, two] = [stage.clientAt('us-east'), stage.clientAt('eu')];
    await stage.request(one, { op: 'write', key: 'x', value: 'on call' }, { op: 'write', key: 'y', value: 'on call' });
    const [t1, t2] = [new ManualTransaction(stage, one), new ManualTransaction(stage, two)];
    nameParties(stage, { 'doctor x': one, 'doctor y': two });
    stage.begin();
    const seen = await Promise.all([t1.read('y'), t2.read('x')]);
    if (seen[0] === 'on call') await t1.write('x', 'at home');
    if (seen[1] === 'on call') await t2.write('y', 'at home');
    await Promise.all([t1.commit(), t2.commit()]);
    const { x, y } = await stage.read(one, 'x', 'y');
    return x === 'at home' && y === 'at home' ? 'nobody is left' : 'at least one doctor stays';
  },
  answer: 'at least one doctor stays',
  ruleOff: {
    rule: 'each shard first acquires a lock on the record, also to read it (lecture 13: two-phase locking ensures serializability)',
    bug: 'Writers do not wait for those who have read.',
    patches: [
      {
        file: 'spanner/lock-table.ts',
        find: "(mode === 'write' || other.held.get(key) === 'write')",
        replace: "other.held.get(key) === 'write'",
      },
    ],
  },
  anomaly: 'nobody is left',
};
