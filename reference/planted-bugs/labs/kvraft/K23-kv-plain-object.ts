import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K23: LabBug = {
  id: 'K23',
  name: 'kv-plain-object',
  part: 'kvraft/service',
  bug: 'The store is a plain object, in which __proto__ means something else.',
  rule: 'keys are any strings',
  scenario: 'kvraft/service/odd-texts',
  expected: ['whole values'],
  patches: [
    {
      file: 'kvraft/kv-store.ts',
      find: 'this.data = new Map(Object.entries(encoded.data));',
      replace:
        'const o: any = encoded.data; this.data = { get: (k: string) => o[k], set: (k: string, v: string) => { o[k] = v; } , [Symbol.iterator]: () => Object.entries(o)[Symbol.iterator]() } as never;',
    },
  ],
};
