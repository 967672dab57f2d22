import { expect, test } from 'vitest';
import { absentCodeIn } from '../../../../src/class/intake/absent-code.ts';
import { unbuiltRun } from '../../../../src/runner/execution/unbuilt-run.ts';
import { reviewItemOf } from '../../../../src/runner/verdict/hand-in.ts';
import { run } from '../grades/small-class.ts';

const MODULES = Buffer.from('[submodule "x"]\r\n\tpath = lib\r\n\turl = ../lib\r\n');

test.each([
  [['.gitmodules', 'library.ts'], [], ['lib (an empty submodule)']],
  [['lab/.gitmodules', 'lab/lib/.git'], [], ['lab/lib (an empty submodule)']],
  [['.gitmodules', 'lib/log.ts'], [], []],
  [[], ['lib', 'README.md', 'node_modules'], ['lib (a link)']],
])('the files %j with the links %j lack %j', (paths, links, absent) => {
  expect(absentCodeIn(new Map(paths.map((path) => [path, MODULES])), links)).toEqual(absent);
});

test.each([
  ['does not build', {}, unbuiltRun('no lib'), true],
  ['is our stub', { stubs: ['raft'] }, run('failed'), true],
  ['builds and fails', {}, run('failed'), false],
])('whether absent code needs review if the rest %s', (_, facts, result, isReviewed) => {
  expect(reviewItemOf({ absentCode: ['lib (a link)'], ...facts }, [result])).toEqual(
    isReviewed ? expect.stringContaining('lib (a link)') : undefined,
  );
});
