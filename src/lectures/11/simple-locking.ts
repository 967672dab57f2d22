import { twoPhaseCommit, twoPhaseCommitWith } from '../../compare/systems/two-phase-commit.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { openAccounts } from './cast.ts';

export const simpleLocking: Question = {
  id: 'simple-locking',
  question:
    'T1 works on y for a long time, and then needs x. T2 only needs x. Simple locking would lock both records before T1 uses any. Does T2 have to wait with two-phase locking, too?',
  system: twoPhaseCommit,
  topology: datacenter,
  async play(stage) {
    const { b, tc, one, two } = await openAccounts(stage);
    stage.delay(tc, b, 200);
    const t1 = stage.request(one, { op: 'read', key: 'y' }, { op: 'read', key: 'x' });
    await stage.sleep(50);
    const t2 = stage.read(two, 'x').then(() => 'no: T2 uses x before T1 gets there');
    return Promise.race([t2, t1.then(() => 'yes: T2 waits until T1 has ended')]);
  },
  answer: 'no: T2 uses x before T1 gets there',
  ruleOff: {
    rule: 'a transaction acquires locks as needed, at the first use (lecture 11, The Question)',
    bug: 'Every record is locked before any is used.',
    playedOn: twoPhaseCommitWith({ simpleLocking: 1 }),
  },
  anomaly: 'yes: T2 waits until T1 has ended',
};
