import { expect, test } from 'vitest';
import { labBug } from '../../../../reference/planted-bugs/labs/index.ts';
import { Explanation } from '../../../../src/failures/explain/explanation.ts';
import { jobWaits } from '../../../../src/labs/mapreduce/lemmas/job-waits.ts';
import { recordedRun } from '../../../scenario/search/broken-rules.ts';
import { explained } from '../../../scenario/search/explained.ts';

const changed = (scenario: string, file: string, find: string, replace: string) => ({
  scenario: `mapreduce/${scenario}`,
  patches: [{ file: `mapreduce/${file}`, find, replace }],
});

const edit = (file: string, find: string, replace: string) => ({ file: `mapreduce/${file}`, find, replace });

/** A design in which the coordinator collects the files of the map tasks, and gives each reduce task its own. */
const listingFiles = (list: string) => [
  edit('run-map.ts', 'intermediateName(number, reduce)', "intermediateName(number, reduce) + '-' + env.pid"),
  edit('worker.ts', 'number: assignment.number }', 'number: assignment.number, pid: env.pid }'),
  edit(
    'coordinator.ts',
    '  function assign()',
    '  const made = Array.from({ length: nReduce }, () => []);\n  function assign()',
  ),
  edit(
    'coordinator.ts',
    'number }: Completion): boolean {',
    `number, pid }: Completion): boolean {
        if (phase === 'map') for (const [at, own] of made.entries()) own.push(['mr', number, at, pid].join('-'));`,
  ),
  edit('coordinator.ts', 'nMap: files.length', `nMap: ${list}`),
  edit('run-reduce.ts', 'let map = 0; map < nMap; map++', 'const name of nMap'),
  edit('run-reduce.ts', 'intermediateName(map, reduce)', 'name'),
];

const HEARTBEATS = [
  edit(
    'task-table.ts',
    '  /** Counts a task once',
    `  prolong(number: number): void {
    this.tasks[number].sinceMs = Date.now();
  }

  /** Counts a task once`,
  ),
  edit(
    'coordinator.ts',
    '      GetTask:',
    '      Heartbeat: (number) => maps.prolong(number) ?? true,\n      GetTask:',
  ),
  edit(
    'worker.ts',
    'await runMap(env, assignment);',
    `const timer = setInterval(() => void env.coordinator.call('Heartbeat', assignment.number), 2_000);
        await runMap(env, assignment);
        clearInterval(timer);`,
  ),
];

async function explanationOf({ scenario, patches }) {
  const { run, failure } = await recordedRun(scenario, patches);
  return new Explanation(run, failure);
}

test.each([
  ['gives-reduce-task', 'coordinator', labBug('M02')],
  ['withholds-task', 'coordinator', labBug('M08')],
  ['gives-task-again', 'coordinator', labBug('M12')],
  ['skips-file', 'worker', changed('indexer', 'run-reduce.ts', 'let map = 0', 'let map = 1')],
  ['reads-no-result', 'worker', changed('indexer', 'run-reduce.ts', 'map < nMap', 'map < 0')],
  ['omits-file', 'coordinator', { scenario: 'mapreduce/indexer', patches: listingFiles('made[number].slice(1)') }],
])('the cause is that of the kind %s, in a step of a %s', async (kind, who, bug) => {
  const { run, keyEvents } = await explanationOf(bug);
  const causes = keyEvents.filter(({ isCause }) => isCause);
  expect(causes.map(({ action, node }) => [action.kind, run.name(node).split(' ')[0]])).toEqual([[kind, who]]);
});

test.each([
  [/^coordinator gave the map of .* and has not reassigned it$/, labBug('M03')],
  [
    /^coordinator keeps its workers idle: it replies {task: "wait"}/,
    changed('indexer', 'task-table.ts', 'this.completed++;', ''),
  ],
  [
    /^coordinator keeps giving out the reduce task for mr-out-[1-9]/,
    changed(
      'early-exit',
      'worker.ts',
      'number: assignment.number',
      "number: assignment.task === 'map' ? assignment.number : 0",
    ),
  ],
  [
    /^worker \d still runs, although the coordinator ended/,
    changed(
      'early-exit',
      'worker.ts',
      "case 'exit':\n        return;",
      "case 'exit':\n        await pause(WAIT_MS);\n        continue;",
    ),
  ],
])('a job that hangs begins with %s', async (text, bug) => {
  const { run, question } = await explanationOf(bug);
  const waits = jobWaits({ run, question, code: undefined });
  expect(waits.map((wait) => `${run.name(wait.node)} ${wait.text}`)).toEqual([expect.stringMatching(text)]);
});

test('a coordinator is not said to keep workers idle that are stuck in their tasks', async () => {
  const bug = changed('early-exit', 'run-reduce.ts', "let output = '';", 'let output = await new Promise(() => {});');
  const { run, question } = await explanationOf(bug);
  expect(question.kind).toBe('hang');
  expect(run.record.texts.some((text) => text.includes('"wait"'))).toBe(true);
  expect(jobWaits({ run, question, code: undefined })).toEqual([]);
});

const withStatements = (scenario: string, patches) =>
  explained(
    `mapreduce/${scenario}`,
    patches.map(({ file, find, replace }) => ({ file, from: find, to: replace })),
    1,
    { checks: 'strict' },
  );

test.each([
  [/not reassigned it, while that worker keeps sending Heartbeat$/, 'straggler', HEARTBEATS],
  [
    /^has not returned true from done\(\)/,
    'indexer',
    [edit('coordinator.ts', '() => reduces.isCompleted', '() => false')],
  ],
])('the statements of a job that hangs show that its coordinator %s', async (text, scenario, patches) => {
  const { waits } = await withStatements(scenario, patches);
  expect(waits.map((wait) => wait.text)).toEqual([expect.stringMatching(text)]);
});

test.each([
  ['a decision depends on it', 'if (!this.reports) return;', /^has counted a second report/],
  ['it is only a statistic', 'console.log(this.reports);', /^has not returned true from done/],
])('the cause of a hang beside a counter of all reports, if %s', async (_, check, text) => {
  const { waits } = await withStatements('straggler', [
    edit('task-table.ts', '  /** Counts a task once', '  private reports = 0;\n  /** Counts a task once'),
    edit(
      'task-table.ts',
      'complete(number: number): void {',
      `complete(number: number): void {\nthis.reports++;\n${check}`,
    ),
    edit('coordinator.ts', '() => reduces.isCompleted', '() => false'),
  ]);
  expect(waits.map((wait) => wait.text)).toEqual([expect.stringMatching(text)]);
});

test('a coordinator that lists the files of two attempts is blamed, and not the worker that reads them', async () => {
  const { run, keyEvents } = (await withStatements('straggler', listingFiles('made[number]'))).explanation;
  const mistakes = keyEvents.filter(({ role }) => role === 'mistake');
  expect(mistakes.map(({ action, node }) => [action.kind, run.name(node)])).toEqual([
    ['counts-second-report', 'coordinator'],
  ]);
  expect(mistakes[0].text).toMatch(/changes made\b.*mr-0-/);
});
