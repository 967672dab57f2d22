import type { Examples } from '../example.ts';

export const examples: Examples = {
  'call-waits': 'K21',
  'wrong-result': 'P02',
  'malformed-result': 'K23',
  'returned-while-down': { bug: 'Q05', variation: { checks: 'course' } },
  'returned-without-majority': { bug: 'K01', test: 'kvraft/service/one-partition' },
};
