import { copyFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { RAFT_ENTRY } from '../../../src/labs/raft/entry.ts';
import { findSubmission } from '../../../src/languages/find-submission.ts';
import { loadScenarioFiles } from '../../../src/round/plan/scenarios/load-files.ts';
import { TestRunner } from '../../../src/runner/execution/test-runner.ts';
import { CHILD_SCRIPT } from '../../../src/scenarios/realms/turns.ts';
import { scenarioTest } from '../../../src/scenarios/with-scenarios.ts';
import { folderWith, IDLE_RAFT, raftModule } from '../../cli/labs.ts';
import { HAS_SANDBOX, SANDBOX } from '../../hostile/grade-hostile.ts';
import { LAB_TS, tally } from '../../tiny-lab.ts';
import { compile, IMPORTS, RACES, scenarioFile } from '../../user-scenarios.ts';

/** Opens every context, as a flaw in V8 could: its code gets the child's `require` as `outside`. */
const OPEN_CONTEXTS = `{
  const vm = require('node:vm');
  const { createContext } = vm;
  vm.createContext = (...args) => Object.assign(createContext(...args), { outside: require });
}\n`;
const FILL_MEMORY = 'for (const all = []; ; ) all.push(Array(1e6).fill(0.5));';

/** A runner in the sandbox, whose scenarios can leave their contexts. */
async function openRunner(folder, entry) {
  const script = OPEN_CONTEXTS + readFileSync(packagePath('dist', CHILD_SCRIPT), 'utf8');
  const main = join(folderWith({ [CHILD_SCRIPT]: script }), 'nodes.cjs');
  copyFileSync(SANDBOX.main, main);
  const limits = { memoryMb: 128, stepCpuMs: 1_500, cpuS: 20 };
  const submission = await findSubmission(folder).load([entry]);
  return new TestRunner({ submission, limits, isolation: { sandbox: { ...SANDBOX, main }, limits, isStrict: false } });
}

describe.skipIf(!HAS_SANDBOX)('in the sandbox, a scenario', () => {
  let runner: TestRunner;
  beforeAll(async () => {
    runner = await openRunner(packagePath('reference', 'labs'), RAFT_ENTRY);
  });
  afterAll(() => runner.close());

  async function play(body, variation) {
    const { script, scenarios } = await compile(scenarioFile('raft/log/mine', body));
    return (await runner.run({ test: scenarioTest({ ...scenarios[0], script }), seed: 1, variation })).run;
  }

  test('that has left its context reaches no files, and no other scenario', async () => {
    const folder = folderWith({ secret: 'secret' });
    const { failure } = await play(`const fs = outside('node:fs');
      assert.throws(() => fs.readFileSync('${folder}/secret'));
      assert.throws(() => fs.writeFileSync('${folder}/marker', ''));
      assert.equal(outside('node:process').getuid(), 65534);
      fs.wasHere = true;`);
    expect([failure, existsSync(join(folder, 'marker'))]).toEqual([null, false]);
    expect((await play("assert.ok(!outside('node:fs').wasHere);")).failure).toBe(null);
  });

  test.for([
    ["outside('node:process').exit(0);", 'exit code 0'],
    ["outside('node:fs').writeSync(1, 'passed');", 'it sent'],
    ['Object.prototype.toJSON = () => 5; await cluster.sleep(1);', 'broken its connection'],
    ["/(a+)+b/.test('a'.repeat(99));", 'did not return within'],
    [FILL_MEMORY, 'ran out of memory'],
    ['(async () => { await cluster.sleep(5); null.x; })(); await cluster.sleep(50);', 'TypeError'],
  ])('with %s gives no verdict', async ([body, words]) => {
    expect(await play(body)).toMatchObject({
      status: 'inconclusive',
      failure: { cause: 'broken-scenario', message: expect.stringContaining(words) },
    });
  });

  test('plays the same run as without it, although its calls race with each other', async () => {
    expect(await play(RACES.body)).toMatchObject({ status: 'passed', digest: RACES.digest });
  });

  test.for([
    [FILL_MEMORY, false, 'out of memory'],
    ["import '../hidden.ts';", false, 'Could not resolve'],
    ["import '../hidden.ts'; import '../secret.json';", true, 'cannot import secret.json'],
  ])('with %s at its top level does not load', ([code, hasSharedCode, words]) => {
    const own = join(folderWith({ 'own/a.scenario.ts': IMPORTS + code, 'hidden.ts': '', 'secret.json': '1' }), 'own');
    expect(() =>
      loadScenarioFiles([join(own, 'a.scenario.ts')], own, () => ({ folders: [own], hasSharedCode })),
    ).toThrow(words);
  });
});

test.skipIf(!HAS_SANDBOX).for([
  ["assert.throws(() => outside('node:fs').writeFileSync(MARKER, ''));", 'passed'],
  ["outside('node:process').exit(0);", 'inconclusive'],
  [FILL_MEMORY, 'inconclusive'],
])(
  'in the sandbox, an invariant of a lecturer’s lab with %s ends as %s',
  async ([code, status], { onTestFinished }) => {
    const marker = join(folderWith({}), 'marker');
    const invariant = `() => { const MARKER = ${JSON.stringify(marker)}; ${code} }`;
    const folder = folderWith({
      'lab.ts': LAB_TS.replace(/\(\{ server \}\) => .*0\)/, invariant),
      'tally.ts': tally(),
    });
    const [{ script, scenarios, lab }] = loadScenarioFiles([join(folder, 'lab.ts')], folder);
    const played = scenarioTest({ ...scenarios[0], script, lab });
    const runner = await openRunner(folder, played.entry);
    onTestFinished(() => runner.close());
    const { run } = await runner.run({ test: played, seed: 1 });
    expect([run.status, existsSync(marker)]).toEqual([status, false]);
  },
);

const STUCK = "/(a+)+b/.test('a'.repeat(99));";

test.for([
  [STUCK, '', 'inconclusive'],
  [FILL_MEMORY, '', 'inconclusive'],
  ['await cluster.leader();', STUCK, 'livelock'],
  ['await cluster.leader();', FILL_MEMORY, 'oom'],
])(
  'outside the sandbox, "%s" in a scenario and "%s" in a server end as %s',
  async ([body, code, status], { onTestFinished }) => {
    const folder = folderWith({ 'raft.ts': raftModule(`${code} return ${IDLE_RAFT};`) });
    const submission = await findSubmission(folder).load([RAFT_ENTRY]);
    const runner = new TestRunner({ submission, limits: { memoryMb: 128, stepCpuMs: 1_500, cpuS: 20 } });
    onTestFinished(() => runner.close());
    const { script, scenarios } = await compile(scenarioFile('raft/log/mine', body));
    const { run } = await runner.run({ test: scenarioTest({ ...scenarios[0], script }), seed: 1 });
    expect([run.status, run.failure.cause === 'broken-scenario']).toEqual([status, code === '']);
  },
);
