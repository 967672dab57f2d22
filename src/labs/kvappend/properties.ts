import type { Property } from '../../testkit/lab-test/failure.ts';

export const oneAtATime: Property = {
  name: 'each operation once, in one order',
  kind: 'safety',
  statement:
    'every operation takes effect once, between its call and its return, and an append returns the previous value (key/value server lab)',
  hint: 'a retry gets a new request number; the server executes a duplicate again, or answers it with the current value instead of the original reply',
};

export const memoryIsFreed: Property = {
  name: 'memory is freed',
  kind: 'performance',
  statement: 'the server keeps the values, and only what it needs to answer a retry (key/value server lab)',
  hint: 'the server saves replies to gets and puts, although only an append needs one; it keeps a reply after the same clerk’s next request has arrived',
};
