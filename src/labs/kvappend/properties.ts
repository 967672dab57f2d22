import type { Property } from '../lab-test/failure.ts';

export const oneAtATime: Property = {
  name: 'each operation once, in one order',
  kind: 'safety',
  statement:
    'every operation takes effect once, between its call and its return, and an append returns the previous value (key/value server lab)',
  hint: 'a clerk numbers its operations and reuses the number on a retry; the server executes each number once, and answers a retry with the original reply',
};

export const memoryIsFreed: Property = {
  name: 'memory is freed',
  kind: 'performance',
  statement: 'the server keeps the values, and only what it needs to answer a retry (key/value server lab)',
  hint: 'a get can be re-executed and a put returns nothing, so only an append needs a saved reply; a clerk’s next request implies that it has received the previous reply',
};
