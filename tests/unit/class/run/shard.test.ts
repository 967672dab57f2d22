import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { LabsError } from '../../../../src/base/errors.ts';
import type { Unit } from '../../../../src/class/record/units.ts';
import { parseShard, unitsOfShard } from '../../../../src/class/run/shard.ts';
import { expectedMs, NO_TIMINGS, timingsOf } from '../../../../src/class/run/timings.ts';
import { checkProperty } from '../../../property.ts';

function unit(number: number, testId = `2A/test-${number % 7}`): Unit {
  const key = (Math.imul(number + 1, 2_654_435_761) >>> 0).toString(16).padStart(8, '0');
  return { key, submissionDigest: '', testId, seed: number, isHeldOut: false };
}

checkProperty(
  'every unit is in exactly one shard, and no shard takes longer than the average and one unit more',
  fc.property(fc.array(fc.nat(5_000), { maxLength: 60 }), fc.integer({ min: 1, max: 9 }), (times, count) => {
    const units = times.map((_, i) => unit(i));
    const ms = ({ seed }: Unit) => times[seed] as number;
    const shards = Array.from({ length: count }, (_, i) => unitsOfShard(units, { index: i + 1, count }, ms));
    const all = shards.flat();
    expect(all.length).toBe(units.length);
    expect(new Set(all)).toEqual(new Set(units));
    const sum = (each: readonly Unit[]) => each.reduce((total, one) => total + ms(one), 0);
    for (const shard of shards) expect(sum(shard)).toBeLessThanOrEqual(sum(units) / count + Math.max(0, ...times));
  }),
);

test('a unit takes as long as its test did, one that is new as long as most', () => {
  const records = [10, 30, 20].map((durationMs, i) => ({
    ...unit(i, i < 2 ? '2A/slow' : '2A/quick'),
    type: 'unit' as const,
    durationMs,
    run: { status: 'passed' } as never,
  }));
  const timings = timingsOf(records);
  expect(timings).toEqual({ version: 1, testMs: { '2A/quick': 20, '2A/slow': 30 } });
  const times = ['2A/slow', '2A/quick', '2A/new'].map((id) => expectedMs(timings)(unit(0, id)));
  expect(times).toEqual([30, 20, 30]);
  expect(expectedMs(NO_TIMINGS)(unit(0))).toBe(1);
});

test('the environment of a scheduler says which shard a job is', () => {
  expect([
    parseShard('2/8', {}),
    parseShard('auto', { SLURM_ARRAY_TASK_ID: '12', SLURM_ARRAY_TASK_MIN: '10', SLURM_ARRAY_TASK_COUNT: '4' }),
    parseShard('auto', { SLURM_ARRAY_TASK_ID: '3', SLURM_ARRAY_TASK_COUNT: '4' }),
    parseShard('auto/5', { JOB_COMPLETION_INDEX: '0' }),
    parseShard('auto', { CI_NODE_INDEX: '7', CI_NODE_TOTAL: '7' }),
    parseShard('auto', { BUILDKITE_PARALLEL_JOB: '0', BUILDKITE_PARALLEL_JOB_COUNT: '3' }),
  ]).toEqual([
    { index: 2, count: 8 },
    { index: 3, count: 4 },
    { index: 4, count: 4 },
    { index: 1, count: 5 },
    { index: 7, count: 7 },
    { index: 1, count: 3 },
  ]);
});

test('a text that is not a shard is explained', () => {
  const attempts: [string, Record<string, string>][] = [
    ['0/3', {}],
    ['4/3', {}],
    ['1/0', {}],
    ['two', {}],
    ['auto', {}],
    ['auto', { JOB_COMPLETION_INDEX: '1' }],
    ['auto', { CI_NODE_INDEX: '8', CI_NODE_TOTAL: '7' }],
  ];
  const errors = attempts.map(([text, environment]) => {
    try {
      return parseShard(text, environment);
    } catch (error) {
      expect(error).toBeInstanceOf(LabsError);
      return `${(error as LabsError).message} — ${(error as LabsError).hint}`;
    }
  });
  expect(errors).toMatchInlineSnapshot(`
    [
      "--shard expects INDEX/TOTAL, such as 2/8 for the second of eight shares of the grading, but got '0/3' — INDEX is from 1 to TOTAL; --shard auto takes both from the environment of a CI job or job scheduler",
      "--shard expects INDEX/TOTAL, such as 2/8 for the second of eight shares of the grading, but got '4/3' — INDEX is from 1 to TOTAL; --shard auto takes both from the environment of a CI job or job scheduler",
      "--shard expects INDEX/TOTAL, such as 2/8 for the second of eight shares of the grading, but got '1/0' — INDEX is from 1 to TOTAL; --shard auto takes both from the environment of a CI job or job scheduler",
      "--shard expects INDEX/TOTAL, such as 2/8 for the second of eight shares of the grading, but got 'two' — INDEX is from 1 to TOTAL; --shard auto takes both from the environment of a CI job or job scheduler",
      "--shard auto: the environment does not contain the number of this job — expected one of SLURM_ARRAY_TASK_ID, JOB_COMPLETION_INDEX, CI_NODE_INDEX, BUILDKITE_PARALLEL_JOB; or give it yourself: --shard 2/8",
      "--shard auto: Kubernetes gives the number of this job (JOB_COMPLETION_INDEX=1), but not the number of jobs — add it: --shard auto/COUNT, or set JOB_COMPLETIONS",
      "--shard expects INDEX/TOTAL, such as 2/8 for the second of eight shares of the grading, but got '8 of 7 (GitLab)' — INDEX is from 1 to TOTAL; --shard auto takes both from the environment of a CI job or job scheduler",
    ]
  `);
});

test.each([
  ['5', '5', '1'],
  ['1', '7', '4'],
])('a Slurm array from %s to %s with %s tasks is not taken for all shards', (least, most, count) => {
  const array = { SLURM_ARRAY_TASK_MIN: least, SLURM_ARRAY_TASK_MAX: most, SLURM_ARRAY_TASK_COUNT: count };
  expect(() => parseShard('auto', { ...array, SLURM_ARRAY_TASK_ID: least })).toThrow('only some of the shards');
});
