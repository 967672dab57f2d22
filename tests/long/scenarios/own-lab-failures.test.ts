import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { hasChromium, launchChromium } from '../../chromium.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith, startLabs } from '../../cli/labs.ts';
import { HAS_SANDBOX } from '../../hostile/grade-hostile.ts';
import { labConfig } from '../../tiny-lab.ts';
import { openUi } from '../../ui/start-ui.ts';

const RULE = 'the log never shrinks';

/** The only server has the name of MapReduce's. */
const LAB = `import assert from 'node:assert/strict';
import { defineLab } from 'labs/lab';

let longest = 0;

export const lab = defineLab({
  name: 'log',
  title: 'A log',
  nodes: { coordinator: { make: 'makeServer', count: 1, methods: ['state'] } },
  clerk: { make: 'makeClerk', methods: ['push', 'list'] },
  model: {
    initial: [],
    steps: { push: (items, item) => ({ state: [...items, item] }), list: (items) => ({ state: items, result: items }) },
    draw: (random, fresh) => (random.int(0, 1) ? ['push', fresh] : ['list']),
  },
  rules: {
    grows: {
      sentence: '${RULE}',
      invariant({ coordinator: [state] }) {
        if (state === undefined) return;
        assert.ok(state.log.length >= longest);
        longest = state.log.length;
      },
    },
  },
  parts: { basic: { title: 'Basic', seeds: 1 }, last: { title: 'Faults', seeds: 1 } },
});

lab.test('basic/many', async (cluster) => {
  const clerk = cluster.clerk();
  for (let item = 0; item < 30; item++) await clerk.push('item ' + item);
});

lab.test('basic/crashes', async (cluster) => {
  const [server] = cluster.nodes.coordinator;
  const clerk = cluster.clerk();
  for (let needless = 0; needless < 2; needless++) cluster.restart(server);
  cluster.crashAfter(server, 'persist');
  const pushed = clerk.push('first');
  await cluster.sleep(100);
  cluster.restart(server);
  await pushed;
  await clerk.list();
});

lab.test('basic/crowd', async (cluster) => {
  const clerks = [0, 1, 2, 3, 4].map(() => cluster.clerk());
  for (const round of [0, 1, 2, 3]) await Promise.all(clerks.map((clerk, id) => clerk.push(round + '.' + id)));
  await clerks[0].list();
});
`;

const SOLUTION = `export function makeServer(env) {
  const items = JSON.parse(env.persister.readState() || '[]');
  return {
    state: () => ({ log: { length: items.length } }),
    rpc: {
      Push(item) {
        if (!items.includes(item)) items.push(item);
        env.persister.saveState(JSON.stringify(items));
        return true;
      },
      List: () => items,
    },
  };
}

export function makeClerk(env) {
  async function call(method, args) {
    for (;;) {
      const reply = await env.peers.coordinator[0].call(method, args);
      if (reply) return reply;
    }
  }
  return { push: async (item) => void (await call('Push', item)), list: () => call('List', {}) };
}
`;

const cwd = folderWith({
  'grading.config.json': labConfig({ grade: { parts: ['basic'] } }),
  'lab/lab.ts': LAB,
  'lab/instructions.md': '# A log\n',
  'lab/stubs/log.ts': 'export const makeServer = () => ({});\nexport const makeClerk = () => ({});\n',
  'lab/solution/log.ts': SOLUTION,
  'class/drops/log.ts': SOLUTION.replace('if (!items', 'if (items.length === 25) items.length = 3;\nelse if (!items'),
  'class/repeats/log.ts': SOLUTION.replace('if (!items.includes(item)) ', ''),
  'class/null/log.ts': SOLUTION.replace('{ length: items.length }', 'null'),
  'reverses/log.ts': SOLUTION.replace('List: () => items', 'List: () => items.toReversed()'),
});
const run = async (line) => (await labs(line.split(' '), { cwd })).stdout;
const BREAKING_ROW = /#(\d+) .*gets Push from clerk 0, and the invariant fails: log\.length 25 → 3 \[log\.ts:7\]/;

test('a broken invariant is shown with its rule, its event and the line of the change', async () => {
  const tested = await run('test basic/many --submission class/drops');
  const explained = await run('explain --submission class/drops');
  for (const screen of [tested, explained]) {
    expect(screen).toMatch(BREAKING_ROW);
    for (const words of [RULE, 'log.length 24 → 25', 'items.length = 3;']) expect(screen).toContain(words);
  }
  expect(explained).toContain(`--at ${BREAKING_ROW.exec(explained)[1]}\n`);
  expect(tested).not.toContain('labs shrink');
});

test('a wrong result is shown with its operations, the crash and the second execution', async () => {
  const tested = await run('test basic/crashes --submission class/repeats');
  for (const screen of [tested, await run('explain --submission class/repeats')]) {
    expect(screen).toContain('list() returned a result that has "first" twice instead of once');
    expect(screen).toContain('the results fit the lab’s model');
    expect(screen).toMatch(/calls push\("first"\)[\s\S]*crashes[\s\S]*items now has "first" twice \[log\.ts:7\]/);
  }
  expect(tested).toContain('labs shrink');
  const shrunk = await run('shrink --submission class/repeats');
  expect(shrunk).toContain('1 server, 2 operations');
  expect(shrunk.match(/\d\. .*/g)).toEqual([
    '1. crash coordinator right after its next persist at 0 ms',
    '2. restart coordinator at 100 ms',
  ]);
});

test('a checker that gives up blames no line', async () => {
  const tested = await run('test basic/crowd --submission reverses');
  expect(tested).toContain('the checker gave up on a history of 21 operations');
  expect(tested).not.toMatch(/log\.ts|labs explain/);
});

test('selfcheck names the test in which a wrong result may get no verdict', async () => {
  const { checks } = JSON.parse(await run('selfcheck --reference-seeds 1 --jobs 1 --reporter json'));
  expect(checks[0]).toMatchObject({ id: 'solution', isOk: true, nearLimit: ['basic/crowd'] });
});

test.skipIf(!hasChromium('the page of a broken invariant'))(
  'labs ui shows the rule, and opens at the event that has broken it',
  async ({ onTestFinished }) => {
    const browser = await launchChromium();
    onTestFinished(() => browser.close());
    const args = ['ui', 'basic/many', '--submission', 'class/drops', '--no-open'];
    const ui = await openUi(browser, startLabs(args, { cwd }));
    try {
      await ui.page.getByText('See where it goes wrong').first().click();
      const frame = ui.page.locator('iframe.drawn').contentFrame();
      await frame.locator('.lead').getByText(`Rule: ${RULE}`).waitFor();
      expect(await frame.locator('.key-events [aria-pressed=true]').innerText()).toContain('the invariant fails');
    } finally {
      await ui.close();
    }
  },
);

describe.skipIf(!HAS_SANDBOX)('a class', () => {
  test('gets the event on its pages, and the staff get the lines that could not read a value', async () => {
    await run('grade class --out run --jobs 1');
    const read = (...path) => readFileSync(join(cwd, 'run', ...path), 'utf8');
    const scores = JSON.parse(read('grades.json')).submissions.map(({ id, score }) => [id, score]);
    expect(Object.fromEntries(scores)).toEqual({ drops: 2, null: 0, repeats: 2 });
    expect(read('report', 'submissions', 'drops.html')).toMatch(BREAKING_ROW);
    expect(read('report', 'submissions', 'null.html')).toContain('a result whose log is null');
    expect(read('report', 'index.html')).toMatch(/could not read<\/h2>[\s\S]*lab\.ts:21: assert\.ok\(state\.log/);
  });
});
