import type { Examples } from '../example.ts';

export const examples: Examples = {
  'not-linearizable': 'K01',
  'misplaced-append': { bug: 'K08', test: 'kvraft/service/unreliable-one-key' },
};
