import { expect, test } from 'vitest';
import { asidesOf } from '../../../src/report/asides.ts';
import { explainingMemoryMb } from '../../../src/round/explaining-budget.ts';
import { loadRecord, storeRecord } from '../../../src/runner/execution/record-file.ts';
import { folderWith } from '../../cli/labs.ts';

const ROOM = { limits: { memoryMb: 512 }, jobs: 1, isGo: false, containerMb: Number.POSITIVE_INFINITY };

test.for([
  [{}, 480],
  [{ jobs: 4 }, 1_920],
  [{ isGo: true }, 1_664],
  [{ isGo: true, limits: { memoryMb: 64 } }, 768],
  [{ limits: { memoryMb: 2_048 } }, 480],
  [{ isGo: true, jobs: 2, containerMb: 768 }, 768],
])('with %j, explaining may take %i MB', ([room, memoryMb]) => {
  expect(explainingMemoryMb({ ...ROOM, ...room })).toBe(memoryMb);
});

const leftOutAt = (limit: object, replay: string) => ({ rootCause: { leftOutAt: limit }, replay });

test.for([
  [
    { failure: leftOutAt({ memoryMb: 1_024 }, 'labs replay a@1') },
    '1,024 MB of memory; to see it, run `labs replay a@1`',
  ],
  [
    { failure: null, findings: [leftOutAt({ timeS: 30 }, 'labs replay b@1')] },
    '30 s; to see it, run `labs replay b@1`',
  ],
  [{ failure: {}, courseFailure: leftOutAt({ timeS: 30 }, '') }, '30 s'],
])('the note on a missing explanation names its limit, and the replay command if there is one (%#)', ([run, end]) => {
  expect(asidesOf(run)).toEqual([`the explanation was left out, because it met its limit of ${end}`]);
});

test.for([undefined, { sites: [1] }])('a stored record with the code %j comes back whole', async (code) => {
  const steps = Array.from({ length: 250 }, (_, event) => ({ event }));
  const record = { endMs: 1, steps, messages: [], texts: ['a\nb\r\u2028c'], stacks: ['d'], code };
  const stored = storeRecord(record, folderWith({}));
  expect(stored).toMatchObject({ steps: [], texts: [], code: undefined });
  expect(await loadRecord({ ...stored, runEndMs: 2 })).toEqual({ ...record, runEndMs: 2 });
});
