import { Contract, type Rule } from '../../base/contract.ts';
import { SERVICES } from '../../testkit/contract/services.ts';

export const KVAPPEND: Contract = new Contract('kvappend', 'Key/value server of 2024', [SERVICES]);

export const oneAtATime: Rule = KVAPPEND.rule('once-in-order', {
  name: 'each operation once, in one order',
  kind: 'safety',
  sentence:
    'every operation takes effect once, between its call and its return, and an append returns the previous value',
  instructions: ['kvappend.md#rules', 'A retried append returns what its first execution returned.'],
  page: 'key/value server lab',
  hint: 'a retry gets a new request number; the server executes a duplicate again, or answers it with the current value instead of the original reply',
});

export const memoryIsFreed: Rule = KVAPPEND.rule('memory-is-freed', {
  kind: 'performance',
  isMinor: true,
  sentence: 'the server keeps the values, and only what it needs to answer a retry',
  instructions: ['kvappend.md#steps', 'Keep no more than you need.'],
  page: 'key/value server lab',
  hint: 'the server saves replies to gets and puts, although only an append needs one; it keeps a reply after the same clerk’s next request has arrived',
});
