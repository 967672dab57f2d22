import { expect, test } from 'vitest';
import type { Diagnosis } from '../../../src/failures/explain/storyline.ts';
import { fromPlain, toPlain } from '../../../src/pages/plain-diagnosis.ts';

test('a diagnosis comes through JSON with the patterns of its effects', () => {
  const diagnosis: Diagnosis = {
    isHang: true,
    keyEvents: [
      { event: 3, node: 0, role: 'before', text: 'server 0 saves a snapshot', site: 7 },
      { event: 9, node: 1, role: 'mistake', text: 'server 1 replies', effect: /\bif\b.*reply\.term/i },
    ],
    repetitions: [{ text: 'server 1 denied its vote', events: [9, 12], node: 1 }],
    followed: { trail: { isJob: false }, touches: [{ event: 4 }, { event: 5, text: 'sends' }], foci: [{ event: 9 }] },
  };
  expect(fromPlain(JSON.parse(JSON.stringify(toPlain(diagnosis))))).toEqual(diagnosis);
});
