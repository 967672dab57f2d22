import { expect, test } from 'vitest';
import { asResult } from '../../../src/class/executors/executor.ts';
import type { Unit } from '../../../src/class/record/units.ts';
import { originalCourse } from '../../../src/labs/courses/course.ts';
import { makeDocument } from '../../../src/report/document.ts';
import type { ReportFacts } from '../../../src/report/format.ts';
import { REPORT_FORMATS } from '../../../src/report/registry.ts';
import { reportSchema } from '../../../src/report/schema.ts';
import { EMPTY_RUN, type RunResult } from '../../../src/runner/verdict/run-result.ts';
import { judgeSeed } from '../../../src/runner/verdict/test-rulings.ts';
import { TEST_PASSES } from '../../../src/testkit/lab-test/test-run.ts';

const realClock = 'the test started the program sh';
const PASSED: RunResult = { ...EMPTY_RUN, status: 'passed', failure: null, digest: 'a' };
const TEXTS = { statement: '', message: 'wrong', expected: '', actual: '', hint: '', stack: '' };
const FAILED: RunResult = {
  ...EMPTY_RUN,
  status: 'failed',
  failure: { ...TEXTS, kind: 'safety', property: TEST_PASSES, atMs: 0, event: 0, evidence: [] },
  digest: 'b',
};
const FACTS = { labsVersion: '1', course: 'c', startedAtMs: 0, finishedAtMs: 0 } as ReportFacts;

function documentOf(run: RunResult, more: { isHidden?: true; machine?: 'native' } = {}) {
  const { tests } = originalCourse([{ id: 'kv/TestPut', package: 'kv', name: 'TestPut', digest: '0', ...more }]);
  return makeDocument(
    tests.map((each) => ({ plannedRun: { test: each, seed: 1 }, run })),
    {
      course: { parts: [{ id: 'kv', title: '', points: 0, tests: [] }], rule: { kind: 'all' }, hints: 'rule' },
      submission: '.',
      replay: { overrides: [] },
      hiding: () => true,
    },
  );
}

// The result of Classroom 50 has only numbers. Its texts are in the release.
test.each(REPORT_FORMATS.filter(({ name }) => name !== 'classroom50'))(
  'the format $name tells a skip, a lack and the real clock, which has no token',
  (format) => {
    const render = (run: RunResult) => {
      const text = format.render(reportSchema.parse(documentOf(run)), FACTS);
      return format.name === 'github-classroom' ? atob(text) : text;
    };
    expect(render({ ...PASSED, skip: 'subtest' })).toContain('subtest');
    expect(render({ ...PASSED, lack: 'os.Pipe' })).toContain('os.Pipe');
    expect(render({ ...PASSED, unlistedTests: ['TestLost'] })).toContain('TestLost');
    expect(render({ ...PASSED, realClock })).toContain(realClock);
    expect(render({ ...FAILED, realClock })).toContain(realClock);
    expect(render({ ...FAILED, realClock })).not.toMatch(/@1|labs replay/);
  },
);

test.each(['gradescope', 'autolab', 'classroom50-release', 'prairielearn', 'markdown', 'check50', 'github-classroom'])(
  'the format %s names the machine',
  (name) => {
    const render = (more = {}) => {
      const text = REPORT_FORMATS.find((format) => format.name === name).render(documentOf(PASSED, more), FACTS);
      return name === 'github-classroom' ? atob(text) : text;
    };
    expect(render()).toMatch(/WebAssembly machine|"machine": ?"wasm"/);
    expect(render({ machine: 'native' })).toMatch(/native machine|"machine": ?"native"/);
  },
);

test('a hidden test tells that it needed the real clock, but not why', () => {
  const document = documentOf({ ...PASSED, realClock, lack: 'the program sh', skip: 'test' }, { isHidden: true });
  expect(document.parts[0]?.tests).toMatchObject([{ skip: 'test', realClock: 'the reason is hidden with the test' }]);
  expect(JSON.stringify(document)).not.toContain('program sh');
});

test('runs that differ on the real clock make nobody a suspect', () => {
  const verdictOf = (...runs: RunResult[]) =>
    judgeSeed({ runs: runs.map((run) => asResult({ key: '' } as Unit, { ...run, realClock }).run) }).run;
  expect(verdictOf(FAILED, PASSED)?.status).toBe('failed');
  expect(verdictOf(FAILED, PASSED)?.failure?.cause).toBeUndefined();
  expect(verdictOf({ ...FAILED, status: 'inconclusive' }, PASSED)?.status).toBe('passed');
});
