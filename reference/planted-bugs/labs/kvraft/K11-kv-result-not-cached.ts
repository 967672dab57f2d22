import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K11: LabBug = {
  id: 'K11',
  name: 'kv-result-not-cached',
  part: 'kvraft/service',
  bug: 'A retried get is executed again, although it is recorded as applied.',
  rule: 'an operation takes effect once, between its call and its return (lecture 7)',
  scenario: 'kvraft/service/late-copies',
  expected: [],
  control: 'a get changes nothing and has not returned yet, so the answer to the retry is as good as the first one',
  patches: [
    {
      file: 'kvraft/kv-store.ts',
      find: "if (command.op === 'get') return",
      replace: "if (command.op === 'get') this.sessions.record(command);\n    if (command.op === 'get') return",
    },
  ],
};
