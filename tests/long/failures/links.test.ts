// A step is marked as the mistake only if something links it to the failure.

import { describe, expect, test } from 'vitest';
import { accusationsIn } from '../../../src/failures/explain/accusations.ts';
import { SourceFiles } from '../../../src/failures/own-code/source-files.ts';
import { sentenceOf } from '../../../src/failures/record/row.ts';
import { rootCauseOf } from '../../../src/failures/root-cause/root-cause-of.ts';
import { taskAttemptsOf } from '../../../src/labs/mapreduce/lemmas/task-attempts.ts';
import { type Changes, changedReference } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';
import { inFile } from '../../scenario/search/buggy.ts';
import { explained } from '../../scenario/search/explained.ts';
import { explanationIn } from './explain-bug.ts';

const [inLog, inReduce, inWorker, inCoordinator] = [
  'raft/log.ts',
  'mapreduce/run-reduce.ts',
  'mapreduce/worker.ts',
  'mapreduce/coordinator.ts',
].map(inFile);

/** The step that is marked as the mistake, and the line in the heading. */
function blameIn(full, folder: string = full.folder): { step?: string; place?: string } {
  const { place, lines } = rootCauseOf(full.failure, new SourceFiles(folder), full);
  const mistake = full.explanation.keyEvents.find(({ role }) => role === 'mistake');
  return { step: mistake && sentenceOf(full.explanation.run, mistake), place: place && lines[0].text };
}

test('a log that loses its unused first element with a snapshot that empties it has no misplaced entry', async () => {
  const full = await explained('raft/snapshots/follower-trims-first', [
    inLog(
      'this.entries = [...entries];\n  }',
      `this.entries = lastIncludedIndex + entries.length === 0 ? [{ term: 0, command: null }] : [...entries];
      }
      get base(): number { return this.lastIncludedIndex === 0 ? -1 : this.lastIncludedIndex; }`,
    ),
    inLog('this.lastIncludedIndex + this.entries.length', 'this.base + this.entries.length'),
    inLog('[index - this.lastIncludedIndex - 1]', '[index - this.base - 1]'),
    inLog('from - this.lastIncludedIndex - 1', 'from - this.base - 1'),
    inLog('length = index - this.lastIncludedIndex - 1', 'length = index - this.base - 1'),
    inLog('slice(index - this.lastIncludedIndex)', 'slice(index - this.base)'),
  ]);
  expect(full.failure).toBeNull();
  expect(accusationsIn(full.explanation.run, full.code)).toEqual([]);
});

test('election timeouts of 50 to 100 ms are no mistake', async () => {
  const full = await explained('raft/election/re-election', [
    inFile('raft/election-timer.ts')('MIN_MS = 400', 'MIN_MS = 50'),
    inFile('raft/election-timer.ts')('MAX_MS = 800', 'MAX_MS = 100'),
    inFile('raft/leader.ts')('INTERVAL_MS = 100', 'INTERVAL_MS = 35'),
  ]);
  expect(full.failure).toBeNull();
  expect(accusationsIn(full.explanation.run, full.code)).toEqual([]);
});

test('a coordinator that is told the wrong task is not said to lack a timeout', async () => {
  const full = await explained('mapreduce/straggler', [
    inWorker('number: assignment.number', "number: assignment.task === 'reduce' ? 0 : assignment.number"),
  ]);
  expect(blameIn(full)).toEqual({});
});

test('two attempts at one task are not called two tasks, although their replies and their first files differ', async () => {
  const full = await explained('mapreduce/straggler', [
    inCoordinator('nMap: files.length }', 'nMap: files.length, at: Date.now() }'),
    inReduce('  for (let map = 0;', '  const first = Math.floor(Date.now());\n  for (let map = 0;'),
    inReduce('intermediateName(map, reduce)', 'intermediateName((first + map) % nMap, reduce)'),
  ]);
  expect(full.failure).toBeNull();
  expect(accusationsIn(full.explanation.run, full.code)).toEqual([]);
});

test.each([
  [
    'ends its last line without a line break',
    'reduce-parallelism',
    [inReduce('outputName(number), output)', 'outputName(number), output.trimEnd())')],
  ],
  [
    'gives a finished task to the workers that were waiting',
    'wc',
    [
      inWorker('await runMap(env, assignment);', 'await pause(1_000);\nawait runMap(env, assignment);'),
      inCoordinator('  function assign()', '  let extra = 2;\n  function assign()'),
      inCoordinator(
        '    const number = reduces.assign',
        "    if (extra-- > 0) return { task: 'map', number: 0, file: files[0], nReduce };\n    const number = reduces.assign",
      ),
    ],
  ],
])('a job that %s is not accused', async (_, name, habits) => {
  const full = await explained(`mapreduce/${name}`, habits);
  expect(full.failure).toBeNull();
  expect(accusationsIn(full.explanation.run, full.code)).toEqual([]);
});

test('a key that is in the output twice is not blamed on a reduce task that starts early', async () => {
  const full = await explained('mapreduce/wc', [
    inCoordinator("return number < 0 ? { task: 'wait' } : { task: 'map',", "if (number >= 0) return { task: 'map',"),
    inReduce(
      'await files.read(intermediateName(map, reduce))',
      "await files.read(intermediateName(map, reduce)).catch(() => '[]')",
    ),
    inReduce('[...values.keys()].sort()', '[...values].flatMap(([each, all]) => all.map(() => each))'),
  ]);
  expect([full.failure.actual, blameIn(full)]).toMatchInlineSnapshot(`
    [
      "17 lines in mr-out-0",
      {
        "place": undefined,
        "step": "worker 0 calls the reduce function 17 times for "Gwen" in one task",
      },
    ]
  `);
});

test('a crash in a helper that only copies has the line of its caller', async () => {
  const full = await explained('raft/log/basic-agree', [
    inLog('export class Log {', 'function copyOf(entries) {\n  return entries.slice();\n}\nexport class Log {'),
    inLog('this.entries.push(...entries);', 'this.entries.push(...copyOf(entries[1]));'),
  ]);
  expect(blameIn(full).place).toBe('this.entries.push(...copyOf(entries[1]));');
});

describe.skipIf(!hasGo())('in Go', () => {
  async function inGo(name: string, changes: Changes) {
    const folder = changedReference(changes);
    return { ...(await explanationIn(folder, { solution: 'go', test: name, patches: [] })), folder };
  }

  test('a misspelt RPC leads to the caller of the handout’s `call`, whose lines are no guesses', async () => {
    const full = await inGo('1/wc', { 'mr/worker.go': ['Coordinator.NextTask', 'Coordinator.NextTusk'] });
    expect(blameIn(full)).toMatchInlineSnapshot(`
      {
        "place": undefined,
        "step": "worker 1 calls Coordinator.NextTusk, and gets the error "rpc: can't find method Coordinator.NextTusk"",
      }
    `);
    const guesses = full.suspects.map(({ text }) => text);
    expect(guesses[0]).toContain('Coordinator.NextTusk');
    expect(guesses.join()).not.toMatch(/client|err != nil/);
  });

  test('a file that a late map task empties is blamed on its writer, and not on its reader', async () => {
    const full = await inGo('1/late-map', {
      'mr/worker.go': [
        'write(intermediateName(task.Number, reduce), func(w io.Writer) { check(json.NewEncoder(w).Encode(part)) })',
        'f, _ := os.Create(intermediateName(task.Number, reduce))\njson.NewEncoder(f).Encode(part)\nf.Close()',
        'check(json.Unmarshal(content, &pairs))',
        'json.Unmarshal(content, &pairs)',
      ],
    });
    expect(blameIn(full)).toMatchInlineSnapshot(`
        {
          "place": undefined,
          "step": "worker 0 writes mr-1-2 in place, and has not finished when the file is read",
        }
      `);
  });

  test('a task that begins by listing the folder is not taken for the rest of the task before', async () => {
    const lists = 'folder, _ := os.Open(".")\nfolder.Readdir(-1)\nfolder.Close()\nvalues := map';
    const full = await inGo('1/wc', { 'mr/worker.go': ['values := map', lists, '"%v %v\\n"', '"%v:%v\\n"'] });
    const kinds = taskAttemptsOf(full.explanation.run).map(({ kind }) => kind);
    expect(kinds.filter((kind) => kind === 'reduce')).toHaveLength(10);
  });

  test('a reply that is used again is the worker’s mistake', async () => {
    const full = await inGo('1/wc', {
      'mr/worker.go': ['\tfor {\n\t\tnext := Task{}', '\tnext := Task{}\n\tfor {'],
    });
    expect(blameIn(full)).toMatchInlineSnapshot(`
        {
          "place": undefined,
          "step": "worker 1 is given {Kind: 2, Number: 0, File: "", NMap: 8, NReduce: 10}, but reads mr-0-9, as for number 9 of its last task",
        }
      `);
  });
});
