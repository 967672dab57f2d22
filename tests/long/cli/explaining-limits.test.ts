import { execFileSync } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { reportSchema } from '../../../src/report/schema.ts';
import { AnalysisProcess, LimitMet } from '../../../src/round/analysis-process.ts';
import { ExplainingBudget } from '../../../src/round/explaining-budget.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith, IDLE_RAFT, raftModule } from '../../cli/labs.ts';

const CONFIG = {
  version: 1,
  course: '2022',
  seeds: 1,
  parts: { '2A': { points: 2, tests: { '2A/initial-election': 2 } } },
  ci: { parts: ['2A'] },
};
const RAFT = raftModule(`setTimeout(() => {\n    throw new Error('no timer');\n  }, 10);\n  return ${IDLE_RAFT};`);
const FILES = ['labs-report/report.json', 'labs-report/junit.xml', 'labs-report/summary.md', 'results.json'];
const { spendOn } = ExplainingBudget.prototype;

afterEach(() => vi.restoreAllMocks());

/** Runs `labs ci` on failing code, and returns its files as they were before and after explaining. */
async function ci(options: string[], explain = spendOn) {
  const cwd = folderWith({ 'raft.ts': RAFT, 'grading.config.json': JSON.stringify(CONFIG) });
  const git = 'git init -q && git add . && git -c user.name=test -c user.email=test@example.com commit -qm base';
  if (options.includes('--base')) execFileSync('sh', ['-c', git], { cwd });
  const read = () => FILES.map((name) => readFileSync(join(cwd, name), 'utf8'));
  let before: string[] = [];
  vi.spyOn(ExplainingBudget.prototype, 'spendOn').mockImplementation(function (...given) {
    before = read();
    for (const name of FILES) rmSync(join(cwd, name));
    return explain.apply(this, given);
  });
  const ended = await labs(['ci', '--report', 'gradescope=results.json', ...options], { cwd });
  const [verdicts, explained] = [before, read()].map(([json]) => reportSchema.parse(JSON.parse(json)));
  expect(ended.exitCode).toBe(1);
  expect(verdicts.summary).toMatchObject({ failed: 1, points: 2, earned: 0 });
  expect([explained.summary, explained.base]).toEqual([verdicts.summary, verdicts.base]);
  expect(JSON.parse(before[3])).toMatchObject({ tests: [{ score: 0 }], extra_data: { is_complete: true } });
  return { ...ended, after: read(), cause: explained.parts[0].tests[0].failure.rootCause };
}

test.for([[[]], [['--find-code']], [['--base', 'HEAD']]])(
  'labs ci %j writes all verdicts, and then their explanations',
  async ([options]) => {
    const { cause } = await ci(options);
    expect(cause).toMatchObject({ isExamined: true, place: { file: 'raft.ts', line: 4 } });
    expect(cause).not.toHaveProperty('leftOutAt');
  },
);

test.skipIf(process.platform !== 'linux')('every report says that an explanation has met its memory', async () => {
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(130 * 2 ** 20);
  const { cause, stdout, after } = await ci([]);
  expect(cause.leftOutAt).toEqual({ memoryMb: 130 });
  for (const text of [stdout, ...after.slice(1)])
    expect(text).toMatch(/its limit of 130 MB of memory; to see it, run \S*labs replay 2A\/initial-election@/);
});

test('when the time is up, a failure keeps the line of its own stack', async () => {
  const { cause } = await ci([], function (_timeS, task) {
    return spendOn.call(this, 0, task);
  });
  expect(cause).toMatchObject({ leftOutAt: { timeS: 0 }, place: { line: 4 } });
});

test('an error while explaining changes no verdict', async () => {
  const { stderr } = await ci([], () => Promise.reject(new Error('the disk is full')));
  expect(stderr).toContain('note: the failures have no explanations, because of an error: Error: the disk is full');
});

test('a student’s page says that grading has left out an explanation', async () => {
  vi.spyOn(AnalysisProcess.prototype, 'analyse').mockRejectedValue(new LimitMet({ timeS: 30 }));
  const cwd = folderWith({ 'class/ann/raft.ts': RAFT, 'grading.config.json': JSON.stringify(CONFIG) });
  const { exitCode } = await labs(['grade', 'class', '--parts', '2A', '--out', 'run', '--allow-weaker-sandbox'], {
    cwd,
  });
  expect(exitCode).toBe(0);
  expect(readFileSync(join(cwd, 'run/report/submissions/ann.html'), 'utf8')).toContain(
    'its limit of 30 s; to see it, run `labs replay 2A/initial-election@',
  );
});
