import { once } from 'node:events';
import { cpSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { EXIT } from '../../../src/base/errors.ts';
import { labsCommand } from '../../../src/base/labs-command.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith, IDLE_RAFT, raftModule, stable, startLabs, withoutNotes } from '../../cli/labs.ts';
import { buggyReference, commitsOldTermsInline, votesTwice } from '../../scenario/search/buggy.ts';

const TESTS = ['1/wc', '2A/initial-election', '2C/figure-8-commit'];

const reduceThrows = {
  file: 'mapreduce/run-reduce.ts',
  from: 'await writeAtomically(env, outputName(number), output);',
  to: "throw new Error('not written yet');",
};

async function report(cwd, ...words) {
  const { stdout, stderr } = await labs(['test', ...words, '--seeds', '1'], { cwd });
  return { text: stable(stdout).replaceAll(labsCommand(cwd), 'labs'), stderr };
}

test('two mistakes are two entries, and only the one to fix first is told in full', async () => {
  const { text, stderr } = await report(buggyReference(reduceThrows, commitsOldTermsInline), ...TESTS);
  expect(withoutNotes(stderr)).toMatch(/^first failure: [^\s@]+: /);
  expect(text).toMatchInlineSnapshot(`
    "1  MapReduce   0 of 1 points
      ✗ the course’s tests: 0 of 1 pass, after one run
        1/wc fails its one run
    2A  Raft: leader election   2 of 2 points
      ✓ the course’s tests: 1 of 1 pass, in one run
    2C  Raft: persistence   0 of 2 points
      ✗ our stricter tests: 0 of 1 pass, after one run

    mapreduce/run-reduce.ts:14:9: error: worker 1 crashed: Error: not written yet

       9 │   const values = await readValues(env, number, nMap);
      10 │   let output = '';
      11 │   for (const key of [...values.keys()].sort()) {
      12 │     output += \`\${key} \${await env.reduce(key, values.get(key) as string[])}\\n\`;
      13 │   }
    > 14 │   throw new Error('not written yet');
      15 │ }
      on worker 1 at 1,157 ms

      fails     1/wc; costs 1 point

    labs also found:
    raft/leader.ts:126:3: error: servers disagree about index 2: different commands were applied there (fails 1 test; labs explain 2)

    All parts together   2 of 5 points
      ✗ the course’s tests: 1 of 2 pass, in one run
        1/wc fails its one run
      ✗ our stricter tests: 0 of 1 pass, after one run

    next: labs explain   # shows what led to this error
    1 passed, 2 failed   2 of 5 points   N s"
  `);
});

test('explain, replay and shrink take a number or a test of the last report', async () => {
  const cwd = buggyReference(reduceThrows, commitsOldTermsInline);
  const told = async (...words) => {
    const { stdout, stderr } = await labs(words, { cwd });
    return stdout + stderr;
  };
  expect(await told('explain')).toContain('`labs test` has no report for this folder yet');
  await report(cwd, ...TESTS);
  expect(await told('explain')).toMatch(/^next: .* explain 1\/wc@1v\d+ /m);
  expect(await told('replay', '2')).toMatch(/fails +2C\/figure-8-commit/);
  expect(await told('replay', 'TestInitialElection2A')).toContain('1 passed, 0 failed');
  expect(await told('shrink', '--runs', '1')).toContain('labs replay 1-wc@1.json');
  expect(await told('explain', '3')).toContain('expected a number from 1 to 2');
});

test('the report says what an edit has fixed and broken, and a passing part is short', async () => {
  const cwd = buggyReference(reduceThrows);
  await report(cwd, ...TESTS);
  cpSync(buggyReference(commitsOldTermsInline), cwd, { recursive: true });
  expect((await report(cwd, ...TESTS)).text).toMatch(/\nfixed: \S*wc; new: 2C\/figure-8-commit\n/);
  cpSync(packagePath('reference', 'labs'), cwd, { recursive: true });
  expect((await report(cwd, '2C/figure-8-commit', '--seed', '2')).text).not.toContain('fixed:');
  expect((await report(cwd, '2A')).text).toMatchInlineSnapshot(`
    "Part 2A has passed, but grading may use more seeds. To look for rarer bugs, add --search.

    2A  Raft: leader election   13 of 13 points
      ✓ the course’s tests: 3 of 3 pass, each in one run
      ✓ our stricter tests: 7 of 7 pass, each in one run

    next: labs test 2B   # tests the next part (Raft: log)
    10 passed, 0 failed   13 of 13 points   N s"
  `);
});

test('a passing part of Gossip Glomers takes at most 12 lines', async () => {
  const demo = ['--course', 'maelstrom', '--submission', packagePath('tests', 'fixtures', 'lin-kv')];
  const { text } = await report(folderWith({}), 'maelstrom/lin-kv', ...demo);
  expect(text).toMatch(/ passed, 0 failed/);
  expect(text.split('\n').length).toBeLessThanOrEqual(12);
});

test('without hints, a cause has its lines, but neither the wrong step nor its rule', async () => {
  const { text } = await report(buggyReference(commitsOldTermsInline), '2C/figure-8-commit', '--hints', 'off');
  expect(text).toMatch(/^raft\/leader\.ts:\d+:\d+: error: servers disagree about index 2/m);
  expect(text).not.toMatch(/hint|Figure 8/);
});

test('the report obeys no control character in a quoted line', async () => {
  const members = `console.log('hello'); setTimeout(() => { throw new Error('\u001b[2J'); }, 1); return ${IDLE_RAFT};`;
  const { text } = await report(folderWith({ 'raft.ts': raftModule(members) }), '2A/initial-election');
  expect(text).toMatch(/^raft\.ts:3:\d+: error: /m);
  expect(text).toContain('⟨U+001B⟩[2J');
  expect(text).not.toContain('\u001b');
});

test('a report for programs leaves the numbers of the last report as they are', async () => {
  const cwd = buggyReference(reduceThrows);
  await report(cwd, '1/wc');
  await labs(['test', '2A/initial-election', '--seeds', '1', '--reporter', 'json'], { cwd });
  expect((await labs(['replay'], { cwd })).stdout).toContain('not written yet');
});

test('Ctrl-C prints what has been found, and ends the command by its signal', async () => {
  const words = ['test', '2A/two-candidates', '2C', '--course', '2022', '--seeds', '500', '--jobs', '1'];
  const child = startLabs(words, { cwd: buggyReference(votesTwice) });
  let stdout = '';
  child.stdout.on('data', (text) => {
    stdout += text;
  });
  child.stderr.once('data', () => child.kill('SIGINT'));
  const [, signal] = await once(child, 'close');
  expect(signal).toBe('SIGINT');
  expect(stdout).toMatch(
    /Interrupted: .*error: server \d voted for two candidates.*\n\d+ passed, 1 failed, \d+ skipped/s,
  );
  expect(stdout).not.toContain('✓');
});

test('the task for VS Code finds each cause at its line, and overwrites nothing', async () => {
  const cwd = buggyReference(reduceThrows, commitsOldTermsInline);
  const { text, stderr } = await report(cwd, ...TESTS);
  expect(existsSync(join(cwd, '.vscode'))).toBe(false);
  expect((await labs(['init', '.', '--vscode'], { cwd })).exitCode).toBe(EXIT.passed);
  const { pattern } = JSON.parse(readFileSync(join(cwd, '.vscode', 'tasks.json'), 'utf8')).tasks[0].problemMatcher;
  const problems = `${stderr}${text}`.split('\n').flatMap((line) => {
    const match = new RegExp(pattern.regexp).exec(line);
    return match === null ? [] : [[match[pattern.file], match[pattern.severity]]];
  });
  expect(problems).toEqual([
    ['mapreduce/run-reduce.ts', 'error'],
    ['raft/leader.ts', 'error'],
  ]);
  const again = await labs(['init', '.', '--vscode'], { cwd });
  expect([again.exitCode, again.stderr]).toEqual([EXIT.usage, expect.stringContaining('exists already')]);
});
