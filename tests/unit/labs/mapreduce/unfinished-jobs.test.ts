import { expect, test } from 'vitest';
import { showProgress } from '../../../../src/testkit/lab-test/observations/job-state.ts';
import { runLab } from './small-submission.ts';

const STORES_MAP = "await publish(env, 'part-' + task.id, JSON.stringify(parts));";
const DIES_AFTER_MAP = { [STORES_MAP]: 'process.exit(1);' };
const GIVES_UP = {
  'if (reply === undefined || reply.exit) return;': 'if (reply === undefined) process.exit(1);',
  'tasks[id].isDone = true;': '',
};
const NO_TIMEOUT = { 'idle.push(task)': '{}' };
const READS_NOTHING = { 'i < nMap': 'i < 0' };
const EXITS_AFTER_COORDINATOR = {
  'if (reply === undefined || reply.exit) return;': 'if (reply === undefined) process.exit(1);',
};
const NEVER_DONE = { "done: () => phase === 'done'": 'done: () => false' };

async function failureOf(changes: Record<string, string>, name: string) {
  const id = `mapreduce/${name}`;
  return (await runLab(changes, [id]))[id]?.failure;
}

test.each([
  ['the free workers have died', 'straggler', DIES_AFTER_MAP, 'job-completion', 'error-exit'],
  [
    'the free workers have left',
    'straggler',
    { 'if (task === undefined) return {};': 'if (task === undefined) return { exit: true };' },
    'job-completion',
    'error-exit',
  ],
  [
    'a free worker is left',
    'straggler',
    { ...NO_TIMEOUT, [STORES_MAP]: 'if (env.pid === 1002) process.exit(1);' },
    're-execution',
    'not-reassigned',
  ],
  ['workers die that have got all their replies', 'unreliable', DIES_AFTER_MAP, 'job-completion', 'error-exit'],
  ['workers give up when a reply is lost', 'unreliable', GIVES_UP, 'job-completion', 'job-late'],
  [
    'workers exit with an error after the coordinator of an empty job',
    'straggler',
    { ...READS_NOTHING, ...EXITS_AFTER_COORDINATOR },
    'sequential-equivalence',
    'wrong-output',
  ],
  [
    'the output is wrong, and the coordinator never exits',
    'wc',
    { "key + ' '": "key + ': '", ...NEVER_DONE },
    'sequential-equivalence',
    'wrong-output',
  ],
])('if %s, the failure of %s tells it', async (_, name, changes, rule, kind) => {
  expect(await failureOf(changes, name)).toMatchObject({ rule: `mapreduce.${rule}`, observation: { kind } });
});

test.each([
  [40, 'the map function had returned for all files, and the reduce function for 40 of 392 keys'],
  [392, 'the map function had returned for all files, and the reduce function for all keys'],
])('with %i keys, the progress tells only which functions have returned', (reduced, text) => {
  expect(showProgress({ unmapped: [], reduced, output: { lines: 392 } })).toBe(text);
});
