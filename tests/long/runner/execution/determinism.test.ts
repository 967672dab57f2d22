import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith, IDLE_RAFT, labs, raftModule, stable, withEditionAsN } from '../../../cli/labs.ts';
import { HAS_SANDBOX } from '../../../hostile/grade-hostile.ts';

// The depth of a recursion depends on the engine, and changes when the engine compiles the function again.
const DEPTH = 'function depth() {\n  try {\n    return 1 + depth();\n  } catch {\n    return 0;\n  }\n}';
const NOTE_DEPTH = 'setInterval(() => {\n    env.persister.saveState(String(depth()));\n  }, 10);';
const NOISY_RAFT = raftModule(`${NOTE_DEPTH}\n  return ${IDLE_RAFT};`, DEPTH);

/**
 * Gives each realm of a worker another `Math.machine`. The depth of a recursion does not differ for certain: on a busy core
 * the engine may compile at the same step in both runs.
 */
const CHANGING_MACHINE = `
const [vm, processes] = [require('node:vm'), require('node:child_process')];
const [{ createContext }, { fork }] = [vm, processes];
let realms = 0;
vm.createContext = (...args) => {
  const context = createContext(...args);
  vm.runInContext('Math.machine = ' + ++realms, context);
  return context;
};
processes.fork = (path, args, options) =>
  fork(path, args, { ...options, execArgv: [...options.execArgv, '--require', __filename] });
require('node:module').syncBuiltinESMExports();
`;
const NOTE_MACHINE = `let ticks = 0;
  setInterval(() => {
    env.persister.saveState('the same');
    if (++ticks >= 3 && env.me === 1) env.persister.saveState(String(Math.machine));
  }, 10);`;

test('--check-determinism names the first event that differs, and the line', async () => {
  const folder = folderWith({ 'raft.ts': raftModule(`${NOTE_MACHINE}\n  return ${IDLE_RAFT};`) });
  const preload = join(folderWith({ 'machine.cjs': CHANGING_MACHINE }), 'machine.cjs');
  const args = ['test', '2A', '--test', 'initial', '--seeds', '1', '--check-determinism', '--submission', folder];
  const { exitCode, stdout } = await labs(args, { env: { NODE_OPTIONS: `--require ${JSON.stringify(preload)}` } });
  expect(exitCode).toBe(1);
  const failure = withEditionAsN(stable(stdout, folder)).split('\n').slice(3, -2).join('\n');
  const told = failure.replaceAll(/P0\\t\d+\\t\d+/g, 'P0\\tN\\tN');
  expect(told).toMatchInlineSnapshot(`
    "DIR/raft.ts:6:53: error: two runs with the same seed diverge at event 11, in server 1

       2 │ export function makeRaft(env) {
       3 │   let ticks = 0;
       4 │   setInterval(() => {
       5 │     env.persister.saveState('the same');
    >  6 │     if (++ticks >= 3 && env.me === 1) env.persister.saveState(String(Math.machine));
       7 │   }, 10);
       8 │   return {
       9 │     rpc: {},
      10 │     start: () => ({ index: -1, term: 0, isLeader: false }),

      expected  the same as the first time: "P0\\tN\\tN"
      actual    the second time: "P0\\tN\\tN"
      where     at DIR/raft.ts:6:53
      hint      look for what depends on the machine and not on the events: how deep the stack is when a recursion overflows, how much memory there is
      fails     2A/initial-election; costs 2 points
      rule      all.determinism: the same submission, test and seed give the same run, event for event
      noticed   event 11, at 30 ms of virtual time
      replay    labs replay 2A/initial-election@1vN --submission DIR
    "
  `);
});

test('what is deterministic passes, with the same digest as without the check', async () => {
  const report = async (...options: string[]) => {
    const { stdout } = await labs(['test', '2A', '--test', 'initial', '--reporter', 'json', ...options]);
    return JSON.parse(stdout).parts[0].tests[0];
  };
  const [checked, plain] = [await report('--check-determinism'), await report()];
  expect(checked).toMatchObject({ status: 'passed', digest: plain.digest, events: plain.events });
});

test.skipIf(!HAS_SANDBOX)(
  'who runs differently each time is graded like everybody: a failure stays a failure',
  async () => {
    const part = { points: 1, tests: { '2A/initial-election': 1 } };
    const folder = folderWith({
      'grading.config.json': JSON.stringify({ version: 1, seeds: 1, parts: { '2A': part }, grade: { parts: ['2A'] } }),
      'class/bob/raft.ts': NOISY_RAFT,
    });
    const { exitCode, stderr } = await labs(['grade', 'class', '--out', 'run', '--jobs', '1'], { cwd: folder });
    expect(exitCode, stderr).toBe(0);
    const [bob] = JSON.parse(readFileSync(join(folder, 'run', 'grades.json'), 'utf8')).submissions;
    expect(bob).toMatchObject({ id: 'bob', status: 'graded', earned: 0 });
  },
);
