import { Contract } from '../../base/contract.ts';
import { REPLICATED } from '../../testkit/contract/replicated.ts';

export const KVRAFT: Contract = new Contract('kvraft', 'Key/value service up to 2024', [REPLICATED]);

KVRAFT.input('equal-calls', {
  sentence: 'two calls may have the same key and value, and both must take effect',
  instructions: ['kvraft.md#rules', 'Two calls with the same key and value are two operations'],
});
