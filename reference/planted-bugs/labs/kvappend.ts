import type { LabBug } from '../../../src/selfcheck/planted-bug.ts';

export const KVAPPEND_BUGS: readonly LabBug[] = [
  {
    id: 'KA01',
    name: 'appends-retry-carried-out',
    part: 'kvappend',
    bug: 'The server carries out a request again when it arrives again.',
    rule: 'every write takes effect once, and an append returns the value that it found (key/value server lab)',
    scenario: 'kvappend/unreliable',
    expected: ['each operation once, in one order'],
    patches: [{ file: 'kvappend.ts', find: 'sequence <= last.sequence', replace: 'sequence < last.sequence' }],
  },
  {
    id: 'KA02',
    name: 'appends-retry-reads-again',
    part: 'kvappend',
    bug: 'A retried append returns the key’s current value, instead of the original reply.',
    rule: 'every write takes effect once, and an append returns the value that it found (key/value server lab)',
    scenario: 'kvappend/lost-replies',
    expected: ['each operation once, in one order'],
    patches: [{ file: 'kvappend.ts', find: 'return last.answer;', replace: "return values.get(key) ?? '';" }],
  },
  {
    id: 'KA03',
    name: 'appends-put-repeated',
    part: 'kvappend',
    bug: 'Only appends are recognized as retries.',
    rule: 'every write takes effect once, and an append returns the value that it found (key/value server lab)',
    scenario: 'kvappend/lost-replies',
    expected: ['each operation once, in one order'],
    patches: [
      {
        file: 'kvappend.ts',
        find: 'if (last !== undefined &&',
        replace: "if (op === 'append' && last !== undefined &&",
      },
    ],
  },
  {
    id: 'KA04',
    name: 'appends-keeps-all-answers',
    part: 'kvappend',
    bug: 'The server keeps the answer to every request.',
    rule: 'the server keeps only what it needs to answer a retry (key/value server lab)',
    scenario: 'kvappend/mem-many-appends',
    expected: ['memory is freed'],
    patches: [
      { file: 'kvappend.ts', find: 'lastWrites.get(client)', replace: 'lastWrites.get(client + sequence)' },
      { file: 'kvappend.ts', find: 'lastWrites.set(client,', replace: 'lastWrites.set(client + sequence,' },
    ],
  },
  {
    id: 'KA05',
    name: 'appends-keeps-replaced-value',
    part: 'kvappend',
    bug: 'The server keeps the value that a put has replaced.',
    rule: 'the server keeps only what it needs to answer a retry (key/value server lab)',
    scenario: 'kvappend/mem-put',
    expected: ['memory is freed'],
    patches: [{ file: 'kvappend.ts', find: "op === 'append' ? old : '';", replace: 'old;' }],
  },
  {
    id: 'KA06',
    name: 'appends-keeps-gets',
    part: 'kvappend',
    bug: 'The server keeps the answers to gets.',
    rule: 'the server keeps only what it needs to answer a retry (key/value server lab)',
    scenario: 'kvappend/mem-get-many-clients',
    expected: ['memory is freed'],
    patches: [
      {
        file: 'kvappend.ts',
        find: "({ key }: Request) => values.get(key) ?? ''",
        replace: "(request: Request) => write(request, 'append')",
      },
    ],
  },
];
