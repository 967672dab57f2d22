import { Contract } from '../../base/contract.ts';
import { KVSRV } from '../../testkit/contract/kvsrv.ts';
import { RSM } from '../../testkit/contract/rsm.ts';

export const KVRAFT1: Contract = new Contract('kvraft1', 'Key/value service since 2025', [RSM, KVSRV]);

KVRAFT1.fault('executed-at-old-leader', {
  sentence: 'a put is executed, although its server has lost its leadership and answers ErrWrongLeader',
  instructions: ['kvraft1.md#rules', 'An attempt that got `ErrWrongLeader` may have been executed'],
});
