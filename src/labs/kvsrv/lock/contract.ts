import { Contract, type Rule } from '../../../base/contract.ts';
import { KVSRV } from '../../../testkit/contract/kvsrv.ts';

export const LOCK: Contract = new Contract('lock', 'Lock', [KVSRV]);

LOCK.input('fair-use', {
  sentence: 'clients never crash, release only locks that they hold, and never acquire a lock twice',
  instructions: ['lock.md#rules', 'You may assume that clients never crash'],
});

export const mutualExclusion: Rule = LOCK.rule('mutual-exclusion', {
  kind: 'safety',
  sentence: 'at most one client holds a lock',
  instructions: ['lock.md#rules', 'At most one client holds a lock.'],
  page: 'key/value server lab',
  hint: 'acquire() does not put with the version at which it saw the lock free; ErrMaybe is taken for success; two clients write the same value into the lock; release() frees another client’s lock',
});

export const locksAreFree: Rule = LOCK.rule('free-lock-is-taken', {
  name: 'a free lock is taken',
  kind: 'liveness',
  sentence: 'when a lock is released, one of the waiting clients gets it',
  instructions: ['lock.md#limits', 'Unless other clients keep the lock busy'],
  page: 'key/value server lab',
});
