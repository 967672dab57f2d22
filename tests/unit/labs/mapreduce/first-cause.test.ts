import { expect, test } from 'vitest';
import { labBug } from '../../../../reference/planted-bugs/labs/index.ts';
import { Explanation } from '../../../../src/failures/explain/explanation.ts';
import { jobWaits } from '../../../../src/labs/mapreduce/lemmas/job-waits.ts';
import { recordedRun } from '../../../scenario/search/broken-rules.ts';

const changed = (scenario: string, file: string, find: string, replace: string) => ({
  scenario: `mapreduce/${scenario}`,
  patches: [{ file: `mapreduce/${file}`, find, replace }],
});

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
