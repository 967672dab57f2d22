import { expect, it } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { findSecret } from '../../../../src/class/record/course-secret.ts';
import { limitNotes, makeSpec } from '../../../../src/class/run/make-spec.ts';
import { RunFolder } from '../../../../src/class/run/run-folder.ts';
import { lowerLimitsNote } from '../../../../src/cli/screens/round/report-notes.ts';
import { loadConfig } from '../../../../src/runner/config/load-config.ts';
import { folderWith } from '../../../cli/labs.ts';
import { loadHandoutConfig } from '../../../handout-config.ts';

it('the runs of a part share its CPU time, and each has enough for a correct submission', () => {
  const config = loadConfig(packagePath());
  const cpuS = (seeds: number, limits = {}) => {
    const grade = { ...config.grade, seeds: Array.from({ length: seeds }, (_, i) => i), partCpuS: 1_800, limits };
    return makeSpec({ config: { ...config, grade }, parts: ['2A'], host: 'process', secret: undefined }).limits.cpuS;
  };
  // 2A has ten tests; the course allows 120 s for a run.
  expect([1, 2, 100].map((seeds) => cpuS(seeds))).toEqual([120, 90, 60]);
  expect([1, 100].map((seeds) => cpuS(seeds, { cpuS: 20 }))).toEqual([20, 20]);
});

it.each([undefined, {}, { limits: { cpuS: 300 } }])(
  'grading has the limits of labs test with the config %j',
  (keys) => {
    const config = loadConfig(
      folderWith(keys ? { 'grading.config.json': JSON.stringify({ version: 1, ...keys }) } : {}),
    );
    const spec = makeSpec({ config, parts: ['2B'], host: 'process', secret: undefined });
    expect([spec.limits, limitNotes(config, spec)]).toEqual([config.limits, []]);
  },
);

it.each([
  [{ limits: { cpuS: 300 }, grade: { partCpuS: 10 } }, 'grade.partCpuS leaves each run 60 s'],
  [{ grade: { partCpuS: 80_000 } }, 'grade.partCpuS has no effect'],
  [{ grade: { limits: { cpuS: 20 } } }, 'cpuS is 20 instead of 120'],
  [{ timeoutS: 5 }, 'timeoutS has no effect'],
])('the limits %j get a note', (keys, note) => {
  const config = loadConfig(folderWith({ 'grading.config.json': JSON.stringify({ version: 1, ...keys }) }));
  const spec = makeSpec({ config, parts: ['2B'], host: 'process', secret: undefined });
  expect(limitNotes(config, spec)).toEqual([expect.stringContaining(note)]);
  expect(lowerLimitsNote(config), 'for students').toHaveLength('grade' in keys ? 1 : 0);
});

it('a spec names the tests whose points come on top', () => {
  const spec = makeSpec({ config: loadConfig(packagePath()), parts: ['4B'], host: 'process', secret: undefined });
  const optional = spec.parts.flatMap(({ tests }) => tests.filter(({ isOptional }) => isOptional).map(({ id }) => id));
  expect(optional.sort()).toEqual(['4B/challenge-1-delete', '4B/challenge-2-partial', '4B/challenge-2-unaffected']);
});

it('a run of a later format is not called changed', () => {
  expect(() => RunFolder.open(folderWith({ 'run.json': '{ "version": 99 }' }))).toThrow(
    'is in version 99 of its file format',
  );
});

it.each([
  [{ kind: 'all' }, 4],
  [{ kind: 'k-of-n', k: 3 }, 1],
  [{ kind: 'proportional' }, 1],
] as const)('held-out seeds keep their weight under the rule %o', (rule, openSeeds) => {
  const folder = folderWith({
    'grading.config.json': JSON.stringify({ version: 1, grade: { rule, heldOutSeeds: 2 } }),
    secret: 'correct horse battery staple',
  });
  const secret = findSecret(`${folder}/secret`);
  expect(makeSpec({ config: loadConfig(folder), parts: ['2A'], host: 'process', secret }).seeds).toHaveLength(
    openSeeds,
  );
});

it.each([
  [undefined, undefined],
  ['visible', undefined],
  ['after_due_date', ['kv/TestSecret']],
  ['after_published', ['kv/TestSecret']],
  ['hidden', ['kv/TestSecret']],
])('with hiddenVisibility set to %s, a class run withholds %j', (hiddenVisibility, withheld) => {
  const keys = {
    version: 1,
    handout: 'handout',
    studentFiles: ['kv/kv.go'],
    hidden: ['kv/TestSecret'],
    hiddenVisibility,
  };
  const folder = folderWith({
    'grading.config.json': JSON.stringify(keys),
    'handout/go.mod': 'module course\n',
    'handout/kv/kv.go': 'package kv\n',
    'handout/kv/kv_test.go':
      'package kv\nimport "testing"\nfunc TestPut(t *testing.T) {}\nfunc TestSecret(t *testing.T) {}\n',
  });
  expect(
    makeSpec({ config: loadHandoutConfig(folder), parts: [], host: 'process', secret: undefined }).withheld,
  ).toEqual(withheld);
});
