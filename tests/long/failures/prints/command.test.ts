import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { labs } from '../../../cli/in-process.ts';
import { folderWith, IDLE_RAFT } from '../../../cli/labs.ts';

const cwd = folderWith({
  'grading.config.json': '{ "version": 1, "course": "2022" }',
  'raft.ts': `// Größen
class Log { #terms = [0, 1]; at(i: number) { return this.#terms[i] } }
function tick(log: Log, round: number) {
  const prev = round - 1
  let sum = 0
  outer: for (const i of [1, 2])
    if (i > 1 && prev > 100)
      continue outer
    else if(!(prev < 0))
      sum += i
  switch (sum) {
    case 3:
      for (let j = 0; j < 150; j++) sum++
  }
  const isLate = round > 29
  if (round < 0 || isLate) log.at(prev).toFixed()
}
export function makeRaft(env) {
  let round = 0
  if (env.me === 0) setInterval(() =>
    tick(new Log(), ++round), 10)
  return ${IDLE_RAFT}
}
`,
});
const explain = (...args: string[]) => labs(['explain', '2A/initial-election@1', ...args], { cwd });
const printing = (...prints: string[]) => prints.flatMap((print) => ['--print', print]);
const shown = async (...args: string[]) => (await explain(...args)).stdout.replaceAll(/\b[\da-f]{8}\b/g, 'DIGEST');

describe('labs explain --print', () => {
  test('shows the values before the failure, and leaves the folder as it is', async () => {
    const state = () => ['.', ...readdirSync(cwd)].map((name) => [name, statSync(join(cwd, name)).mtimeMs]);
    const before = state();
    expect(await shown(...printing('raft.ts:4 prev, log'))).toMatchInlineSnapshot(`
      "11 of the log’s 31 lines; for more, add -v, --from, --to or --server
          210.0 ms  server 0  raft.ts:4 prev = 20, log = {#terms: [0, 1]}
          220.0 ms  server 0  raft.ts:4 prev = 21, log = {#terms: [0, 1]}
          230.0 ms  server 0  raft.ts:4 prev = 22, log = {#terms: [0, 1]}
          240.0 ms  server 0  raft.ts:4 prev = 23, log = {#terms: [0, 1]}
          250.0 ms  server 0  raft.ts:4 prev = 24, log = {#terms: [0, 1]}
          260.0 ms  server 0  raft.ts:4 prev = 25, log = {#terms: [0, 1]}
          270.0 ms  server 0  raft.ts:4 prev = 26, log = {#terms: [0, 1]}
          280.0 ms  server 0  raft.ts:4 prev = 27, log = {#terms: [0, 1]}
          290.0 ms  server 0  raft.ts:4 prev = 28, log = {#terms: [0, 1]}
          300.0 ms  server 0  raft.ts:4 prev = 29, log = {#terms: [0, 1]}
      →   300.0 ms  server 0  wakes on a timer

      This is the same run: its digest is DIGEST with and without the prints.
      The run fails: server 0 crashed: TypeError: Cannot read properties of undefined (reading 'toFixed')
      "
    `);
    expect(state()).toEqual(before);
  });

  test('fits every kind of line, and follows the filters of the log', async () => {
    const lines = ['3', '6 i', '7', '8', '9', '10', '12', '16 log.at(9).x', '21 round'];
    expect(await shown(...printing(...lines.map((line) => `raft.ts:${line}`)), '--to', '15')).toMatchInlineSnapshot(`
      "     10.0 ms  server 0  raft.ts:21 round = 0
           10.0 ms  server 0  raft.ts:3 log = {#terms: [0, 1]}, round = 1
           10.0 ms  server 0  raft.ts:6 i = 1
           10.0 ms  server 0  raft.ts:7 → no, i > 1 is false, i = 1
           10.0 ms  server 0  raft.ts:9 → yes, prev = 0
           10.0 ms  server 0  raft.ts:10 sum = 0, i = 1
           10.0 ms  server 0  raft.ts:6 i = 2
           10.0 ms  server 0  raft.ts:7 → no, prev > 100 is false, prev = 0, i = 2
           10.0 ms  server 0  raft.ts:9 → yes, prev = 0
           10.0 ms  server 0  raft.ts:10 sum = 1, i = 2
           10.0 ms  server 0  raft.ts:12 sum = 3
           10.0 ms  server 0  raft.ts:16 log.at(9).x throws: TypeError: Cannot read properties of undefined (reading 'x')

      raft.ts:8 has printed nothing in this run.
      This is the same run: its digest is DIGEST with and without the prints.
      The run fails: server 0 crashed: TypeError: Cannot read properties of undefined (reading 'toFixed')
      "
    `);
  });

  test('says where it stops printing a loop', async () => {
    expect(await shown(...printing('raft.ts:13 j'))).toMatch(/j = 99\n.*runs more than 100 times/);
  });

  test.each([
    ['raft.ts:21 round++', 'its digest from DIGEST to DIGEST'],
    ['raft.ts:16 (log = null)', 'the way it ends'],
  ])('says that %s makes another run', async (print, change) => {
    expect(await shown(...printing(print))).toContain(`This is NOT the same run: the prints change ${change}.`);
  });

  test('refuses what it cannot print', async () => {
    const prints = ['prev', 'raft.ts:4 f(', 'raft.ts:4 a); f(b', 'kv.ts:4 a', 'raft.ts:99 a', 'raft.ts:4 await a'];
    const runs = await Promise.all(prints.map((print) => explain('--print', print)));
    expect(new Set(runs.map(({ exitCode }) => exitCode))).toEqual(new Set([2]));
    expect(runs.map(({ stderr }) => stderr).join('')).toMatchInlineSnapshot(`
      "error: --print expects FILE:LINE and expressions on one line, but got 'prev'
      hint:  write it as in --print 'raft.ts:272 prev, this.log.length'
      error: cannot print 'f(': expected expressions in TypeScript, with commas between them
      hint:  check its brackets and quotes; a statement cannot be printed
      error: cannot print 'a); f(b': expected expressions in TypeScript, with commas between them
      hint:  check its brackets and quotes; a statement cannot be printed
      error: this lab has no file 'kv.ts'
      hint:  name one of raft.ts
      error: cannot print at raft.ts:99: no statement of a function is on that line
      hint:  the nearest one is on line 25
      error: a print does not compile

      raft.ts:4: "await" can only be used inside an "async" function
      hint:  an expression needs a value, and can use only the variables and imports that its line can use
      "
    `);
  });
});

test('--var follows a local variable of TypeScript', async () => {
  expect(await shown('--var', 'isLate')).toMatch(/raft\.ts:15 isLate = false.*\n.*raft\.ts:15 isLate = true\n/);
});

test('a quoted condition of TypeScript names the operand that decided', async () => {
  const source = readFileSync(join(cwd, 'raft.ts'), 'utf8').replace('isLate) log', 'isLate)\n    log');
  const { stdout } = await labs(['explain', '2A/initial-election@1'], { cwd: folderWith({ 'raft.ts': source }) });
  expect(stdout).toContain('isLate = true');
  expect(stdout.match(/tick\(new Log/g)).toHaveLength(1);
});
