import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const KA06: LabBug = {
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
};
