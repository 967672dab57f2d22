import type { Examples } from '../example.ts';

/** A change of one of the reference's files, in one test. */
function changed(test: string, file: string, find: string, replace: string) {
  return { test: `mapreduce/${test}`, patches: [{ file: `mapreduce/${file}.ts`, find, replace }] };
}

const ALONE = `
  if (env.pid > 1000) return;
  const pairs: KeyValue[] = [];
  for (const name of await env.files.list()) pairs.push(...(await env.map(name, await env.files.read(name))));
  const values = new Map<string, string[]>();
  for (const { key, value } of pairs) values.set(key, [...(values.get(key) ?? []), value]);
  let output = '';
  for (const [key, all] of values) output += key + ' ' + (await env.reduce(key, all)) + '\\n';
  await env.files.write('mr-out-0', output);
  for (const phase of ['map', 'reduce'])
    for (let number = 0; number < 10; number++) await call(env.coordinator, 'CompleteTask', { phase, number });
`;

const AT_EXIT = "      case 'exit':\n";

export const examples: Examples = {
  'wrong-output': 'M14',
  'key-twice': 'M07',
  'stray-files': 'M19',
  'output-not-found': {
    ...changed('wc', 'run-reduce', 'outputName(number)', 'outputName(number + 10)'),
    variation: { year: 2026 },
  },
  'uneven-partition': changed('partition', 'run-map', 'ihash(pair.key) % nReduce', 'ihash(pair.key) % 2'),
  'file-changed': 'M16',
  'unfinished-file': 'M01',
  'job-late': 'M03',
  'error-exit': changed('partition', 'run-reduce', "  let output = '';", "  let output = '';\n  process.exit(3);"),
  'late-crash': changed('partition', 'worker', AT_EXIT, `${AT_EXIT}throw new Error('no task');`),
  'no-exit': changed('partition', 'worker', AT_EXIT, `${AT_EXIT}await pause(100_000);`),
  'early-exit': 'M05',
  'early-reduce': 'M02',
  'task-repeated': 'M09',
  'map-count': changed(
    'job-count',
    'run-map',
    '  const parts =',
    "  if (number === 0) await env.map('', '');\n  const parts =",
  ),
  'not-reassigned': { bug: 'M03', test: 'mapreduce/straggler' },
  'serial-tasks': 'M08',
  'lone-worker': changed('wc', 'worker', '  for (;;) {', `${ALONE}  for (;;) {`),
};
