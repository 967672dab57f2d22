import { expect, test } from 'vitest';
import { reExecution, sequentialEquivalence } from '../../../src/labs/mapreduce/contract.ts';
import { byCoursePages } from '../../by-course-pages.ts';
import { runLab } from '../../unit/labs/mapreduce/small-submission.ts';
import { playExample } from '../testkit/observations/example.ts';

/** The result of each test: `passed`, or the broken property. */
async function verdicts(changes: Record<string, string>, ids?: readonly string[]): Promise<Record<string, string>> {
  const runs = await runLab(changes, ids);
  return Object.fromEntries(
    Object.entries(runs).map(([id, { status, failure }]) => [id, failure === null ? status : failure.property]),
  );
}

/** A change that removes the old output before the new one is published. */
const REMOVES_FIRST = {
  "await publish(env, 'mr-out-'": "await env.files.remove('mr-out-' + task.id);\n  await publish(env, 'mr-out-'",
};

test('a correct, unhurried submission passes every test', async () => {
  for (const [id, run] of Object.entries(await runLab({}, undefined, 7))) {
    expect(run, id).toMatchObject({ status: 'passed', failure: null });
  }
});

test.each([
  [
    'output that is numbered on from the map tasks',
    { "await publish(env, 'mr-out-' + task.id": `await publish(env, 'mr-out-' + (8 + task.id)` },
    { 'mapreduce/wc': 'passed', 'mapreduce/crash': 'passed', 'mapreduce/straggler': 'passed' },
  ],
  [
    'output that is numbered below zero',
    { "await publish(env, 'mr-out-' + task.id": `await publish(env, 'mr-out-' + (-1 - task.id)` },
    { 'mapreduce/wc': 'passed' },
  ],
  [
    'output that is called a text',
    { "await publish(env, 'mr-out-' + task.id": `await publish(env, 'mr-out-' + task.id + '.txt'` },
    { 'mapreduce/wc': 'passed', 'mapreduce/crash-in-write': 'passed' },
  ],
  [
    'output written in place',
    { "await publish(env, 'mr-out-' + task.id": `await env.files.write('mr-out-' + task.id` },
    { 'mapreduce/crash-in-write': 'atomic output', 'mapreduce/straggler': 'stable output' },
  ],
  [
    'output published key by key',
    {
      "lines.push(key + ' ' + (await env.reduce(key, all)));":
        "{ lines.push(key + ' ' + (await env.reduce(key, all))); await publish(env, 'mr-out-' + task.id, lines.join('\\n')); }",
    },
    { 'mapreduce/wc': 'stable output' },
  ],
  [
    'output removed to make room for the same once more',
    REMOVES_FIRST,
    { 'mapreduce/wc': 'passed', 'mapreduce/straggler': 'stable output' },
  ],
  [
    'temporary files that look like output',
    { "'tmp-' + env.pid + '-' + name": `name + '-' + env.pid` },
    { 'mapreduce/wc': 'passed', 'mapreduce/crash-in-write': 'clean output' },
  ],
  [
    'one temporary file for all workers',
    { "'tmp-' + env.pid + '-' + name": `'tmp-' + name` },
    { 'mapreduce/wc': 'passed', 'mapreduce/straggler': 'no uncaught error' },
  ],
  [
    'reduces before all maps are done',
    {
      'if (!tasks.every((task) => task.isDone)) return;': 'if (idle.length > 0) return;',
      "await env.files.read('part-' + i)": `await env.files.read('part-' + i).catch(() => '[[],[],[],[],[],[],[],[],[],[]]')`,
    },
    { 'mapreduce/job-count': 'reduce after maps', 'mapreduce/crash': 'reduce after maps' },
  ],
  [
    'no second try',
    { 'idle.push(task)': '{}' },
    { 'mapreduce/job-count': 'passed', 'mapreduce/crash': 're-execution', 'mapreduce/straggler': 're-execution' },
  ],
  [
    'a map task whose report is never counted',
    { 'tasks[id].isDone = true;': 'tasks[id].isDone = id > 0;' },
    { 'mapreduce/crash': 'job completion' },
  ],
  [
    'no reduce phase, and workers that report their task, use a file and end',
    {
      'if (!tasks.every((task) => task.isDone)) return;': 'return;',
      'await new Promise((resolve) => setTimeout(resolve, 1_000));': 'return void (await env.files.list());',
    },
    { 'mapreduce/partition': 'job completion' },
  ],
  ['impatience', { '10_000': '1_500' }, { 'mapreduce/wc': 'passed', 'mapreduce/job-count': 'tasks run once' }],
  [
    'completed tasks run again',
    { 'if (!task.isDone) idle': 'if (task.phase === phase) idle' },
    {
      'mapreduce/job-count': 'tasks run once',
      'mapreduce/slow-network': 'tasks run once',
      'mapreduce/lost-reply': 'tasks run once',
    },
  ],
  [
    'workers that leave when nothing is idle',
    { 'if (task === undefined) return {};': 'if (task === undefined) return { exit: true };' },
    { 'mapreduce/wc': 'passed', 'mapreduce/early-exit': 'exit when finished' },
  ],
  [
    'a coordinator that is done when nothing is idle',
    { "done: () => phase === 'done'": `done: () => phase !== 'map' && idle.length === 0` },
    { 'mapreduce/early-exit': 'exit when finished' },
  ],
  [
    'a coordinator that never ends',
    { "done: () => phase === 'done'": 'done: () => false' },
    { 'mapreduce/wc': 'processes exit' },
  ],
  [
    'workers that never end',
    {
      'if (reply === undefined || reply.exit) return;':
        'if (!reply || reply.exit) { await new Promise((r) => setTimeout(r, 100)); continue; }',
    },
    { 'mapreduce/wc': 'processes exit' },
  ],
  [
    'a partition that differs between workers',
    { 'ihash(key) %': '(ihash(key) + env.pid) %' },
    { 'mapreduce/wc': 'one reduce task per key', 'mapreduce/partition': 'one reduce task per key' },
  ],
  [
    'one reduce task for everything',
    { 'ihash(key) % nReduce': '0' },
    { 'mapreduce/wc': 'passed', 'mapreduce/partition': 'one reduce task per key' },
  ],
  [
    'a fixed number of reduce tasks',
    { 'ihash(key) % nReduce': 'ihash(key) % 10', 'length: nReduce }, () => []': 'length: 10 }, () => []' },
    { 'mapreduce/wc': 'passed', 'mapreduce/partition': 'sequential equivalence' },
  ],
  [
    'one task at a time',
    {
      'if (task === undefined) return {};':
        'if (task === undefined) return {};\n        if (tasks.some((t) => !t.isDone && !idle.includes(t) && t !== task)) { idle.unshift(task); return {}; }',
    },
    { 'mapreduce/map-parallelism': 'parallel maps', 'mapreduce/reduce-parallelism': 'parallel reduces' },
  ],
  [
    'values that get lost',
    { 'i < nMap': 'i < nMap - 1' },
    { 'mapreduce/wc': 'sequential equivalence', 'mapreduce/indexer': 'sequential equivalence' },
  ],
  [
    'an object that is used as a map',
    {
      'new Map()':
        '{ o: {}, has(k) { return k in this.o; }, set(k, v) { this.o[k] = v; }, get(k) { return this.o[k]; }, [Symbol.iterator]() { return Object.entries(this.o)[Symbol.iterator](); } }',
    },
    { 'mapreduce/wc': 'no uncaught error' },
  ],
])('%s: found, and called by its name', async (_bug, changes, expected) => {
  expect(await verdicts(changes as Record<string, string>, Object.keys(expected))).toEqual(expected);
});

test.each([
  ['mapreduce/late-map', 1, {}],
  // The search is not about this minor rule.
  ['mapreduce/search', 1, { checks: 'strict' }],
] as const)(
  'in %s, a stray file that only a straggler leaves behind fails, and is advice by the course’s rules',
  async (id, seed, counting) => {
    const yieldsToFirst = {
      "'tmp-' + env.pid": "'mr-out-tmp-' + env.pid",
      'await env.files.rename': 'if (!(await env.files.list()).includes(name)) await env.files.rename',
    };
    expect((await runLab(yieldsToFirst, [id], seed, {}, byCoursePages))[id]).toMatchObject({
      status: 'passed',
      findings: [{ reason: 'advice', property: 'clean output' }],
    });
    expect((await runLab(yieldsToFirst, [id], seed, counting))[id]?.failure?.property).toBe('clean output');
  },
);

test('an output that was not computed by map and reduce does not count', async () => {
  const runs = await runLab({ '(await env.reduce(key, all))': 'all.length' }, ['mapreduce/wc']);
  expect(runs['mapreduce/wc']?.failure).toMatchObject({
    property: sequentialEquivalence.name,
    expected: expect.stringMatching(/^\d+ or more keys given to reduce$/),
    actual: '0',
  });
});

test('an output that changes is told as what happened to the file', async () => {
  const { message, expected, actual } =
    (await runLab(REMOVES_FIRST, ['mapreduce/straggler']))['mapreduce/straggler']?.failure ?? {};
  expect([message, expected, actual].join('\n')).toMatchInlineSnapshot(`
    "the output file mr-out-0 changed after a worker had completed it
    mr-out-0 stays as worker 0 completed it at 22039 ms, with its 40 lines
    worker 3 removed mr-out-0"
  `);
});

test('a wrong line of the output comes with its file, and blames no worker', async () => {
  const { noticed } = await playExample('M14');
  expect(noticed[0].actual).toMatch(/\n'A \d+' is in mr-out-\d+$/);
});

test('a failure tells the whole explanation', async () => {
  const runs = await runLab({ 'idle.push(task)': '{}' }, ['mapreduce/straggler']);
  const { message, expected, actual, usualCauses } = runs['mapreduce/straggler']?.failure ?? {};
  expect([message, expected, actual, usualCauses].join('\n')).toMatchInlineSnapshot(`
    "no other worker started a stalled map task
    within 20 s another worker starts 'a-winter-in-the-observatory.txt'
    only worker 0 started it, at 1017 ms
    a task is not reassigned ten seconds after it was assigned; a finished task is not reported, or its report is not counted; idle workers exit while another worker’s task may still fail"
  `);
});

/** A change by which workers renew their tasks, even while the application is stalled. */
const PINGS = {
  'rpc: {': 'rpc: {\n      Ping({ id }) { tasks[id].renewedMs = Date.now(); },',
  [`setTimeout(() => {
          if (!task.isDone) idle.push(task);
        }, 10_000);`]: `task.renewedMs = Date.now();
        const timer = setInterval(() => {
          if (!task.isDone && Date.now() - task.renewedMs < 10_000) return;
          clearInterval(timer);
          if (!task.isDone) idle.push(task);
        }, 1_000);`,
  "await (reply.task.phase === 'map' ? map : reduce)(env, reply);": `const pings = setInterval(() => env.coordinator.call('Ping', reply.task), 2_000);
    await (reply.task.phase === 'map' ? map : reduce)(env, reply);
    clearInterval(pings);`,
};

test.each(['mapreduce/late-map', 'mapreduce/late-report'])(
  'if a stalled task is never reassigned, %s fails and names that task',
  async (id) => {
    expect((await runLab(PINGS, [id]))[id]?.failure).toMatchObject({
      rule: reExecution.id,
      message: 'no other worker started a stalled map task',
    });
  },
);

const NEVER_DONE = { "done: () => phase === 'done'": 'done: () => false' };

/** The tests whose main runs fail with the usual marking, each with its rule. */
async function failures(changes: Record<string, string>, ids?: readonly string[]): Promise<Record<string, unknown>> {
  const runs = Object.entries(await runLab(changes, ids, 1, {}));
  return Object.fromEntries(runs.flatMap(([id, { failure }]) => (failure === null ? [] : [[id, failure.rule]])));
}

test.each([
  [
    'a coordinator that is never done',
    NEVER_DONE,
    { 'mapreduce/early-exit': 'mapreduce.processes-exit', 'mapreduce/crash-in-write': 'mapreduce.processes-exit' },
  ],
  [
    'a worker that throws when it is told to exit',
    { 'if (reply === undefined || reply.exit) return;': "if (!reply || reply.exit) throw new Error('gone');" },
    { 'mapreduce/early-exit': 'all.no-uncaught-error', 'mapreduce/crash-in-write': 'all.no-uncaught-error' },
  ],
  [
    'output with the name mr-out0',
    { "await publish(env, 'mr-out-'": "await publish(env, 'mr-out'" },
    { 'mapreduce/wc': 'mapreduce.clean-output', 'mapreduce/crash-in-write': 'mapreduce.clean-output' },
  ],
])('%s fails only the tests that are about that', async (_flaw, changes, expected) => {
  const ids = ['wc', 'indexer', 'early-exit', 'partition', 'crash-in-write', 'straggler', 'late-map'];
  const names = ids.map((id) => `mapreduce/${id}`);
  expect(await failures(changes, names)).toEqual(expected);
});

test('a coordinator that is never done does not hide a wrong output', async () => {
  const changes = { ...NEVER_DONE, 'let i = 0; i < nMap': 'let i = 1; i < nMap' };
  expect(await failures(changes, ['mapreduce/partition'])).toEqual({
    'mapreduce/partition': 'mapreduce.sequential-equivalence',
  });
});

test('a worker that does the whole job on its own fails even where its output is right', async () => {
  const changes = {
    'files.map((file, id) => ({ phase, id, file, isDone: false }))': '[{ phase, id: 0, files, isDone: false }]',
    "phase = phase === 'map' ? 'reduce' : 'done'": "phase = 'done'",
    "await (reply.task.phase === 'map' ? map : reduce)(env, reply);": `
      for (const [id, file] of reply.task.files.entries()) await map(env, { ...reply, task: { id, file } });
      for (let id = 0; id < reply.nReduce; id++) await reduce(env, { ...reply, task: { id } });`,
  };
  for (const { failure } of Object.values(await runLab(changes, ['mapreduce/wc', 'mapreduce/partition'], 1, {})))
    expect(failure?.message).toMatch(/^worker \d worked through the job on its own$/);
});
