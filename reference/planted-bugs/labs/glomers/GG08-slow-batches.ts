import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const GG08: LabBug = {
  id: 'GG08',
  name: 'slow-batches',
  part: 'broadcast/fast',
  bug: 'Every hop waits 300 ms for its batch.',
  rule: 'the latency stays below the target (Gossip Glomers)',
  scenario: 'broadcast/fast/targets',
  expected: ['efficient broadcast'],
  patches: [{ file: 'glomers/gossip.ts', find: 'BATCH_MS = 50', replace: 'BATCH_MS = 300' }],
};
