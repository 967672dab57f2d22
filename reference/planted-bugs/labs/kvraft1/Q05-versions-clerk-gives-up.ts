import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const Q05: LabBug = {
  id: 'Q05',
  name: 'versions-clerk-gives-up',
  part: 'kvraft1/service',
  bug: 'A clerk that has no answer for a while returns ErrMaybe.',
  rule: 'a clerk asks until it has an answer (key/value lab)',
  scenario: 'kvraft1/service/nobody-answers',
  expected: ['ErrMaybe only when in doubt'],
  patches: [
    {
      file: 'kvraft1/clerk.ts',
      find: "const { err } = await servers.callUntilAnswered<PutReply>('Put', { key, value, version });",
      replace:
        "const patience = new Promise<PutReply>((resolve) => setTimeout(() => resolve({ err: 'ErrVersion' }), 700));\n      const { err } = await Promise.race([servers.callUntilAnswered<PutReply>('Put', { key, value, version }), patience]);",
    },
  ],
};
