import type { Examples } from '../example.ts';

function answering(replace: string) {
  return [{ file: 'rsm.ts', find: "{ err: 'OK', value: result.value }", replace }];
}

export const examples: Examples = {
  'wrong-counters': 'A04',
  'impossible-sum': { patches: answering("{ err: 'OK', value: 1 }"), test: 'rsm/concurrent' },
  'no-request-succeeds': { patches: answering("{ err: 'ErrWrongLeader' }"), test: 'rsm/basic' },
  'cut-off-request-succeeds': 'A03',
  'submit-gives-up': 'A08',
};
