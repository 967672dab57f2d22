import { expect, test } from 'vitest';
import { VARIANTS } from '../../../../reference/variants/index.ts';
import { labs } from '../../../cli/labs.ts';

test('labs selfcheck runs the reference, the second Raft and the variants of a part', async () => {
  const seeds = ['--seeds', '1', '--part-seeds', '0', '--reference-seeds', '1', '--jobs', '1'];
  const { exitCode, stdout, stderr } = await labs(['selfcheck', 'A01', '--course', '2026', ...seeds]);
  expect(exitCode, stdout + stderr).toBe(0);
  expect(stdout.match(/(?<=^reference )\S+(?=: [1-9]\d* runs, 0 failures)/gm)).toEqual([
    'labs',
    'second-raft',
    ...VARIANTS.filter(({ lab }) => lab === 'rsm').map(({ id }) => id),
  ]);
});
