import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { describe, expect, test } from 'vitest';
import { labsVersion } from '../../../src/base/labs-version.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { makeProgram } from '../../../src/cli/main.ts';
import { labs } from '../../cli/in-process.ts';
import { oldFolders } from '../../old-data.ts';

const REFERENCE = packagePath('reference', 'labs');

const folderAt = oldFolders();

async function run(cwd: string, ...args: string[]): Promise<string> {
  const { exitCode, stdout, stderr } = await labs(args, { cwd: folderAt(cwd) });
  return `${exitCode}: ${stdout}${stderr}`;
}

describe.each([
  ['ff4e6b4', '2A'],
  ['40df7da', '2A'],
  ['ac786471', '3A'],
])('what %s wrote', (version, part) => {
  test('a class run has its grades, pages and gradebook', async () => {
    expect(await run(version, 'diff', 'run', 'run')).toMatch(/^0: 0 lowered, 0 raised, 4 unchanged/);
    expect(await run(version, 'report', 'run')).toMatch(/^0: .*the class, with 4 pages of submissions/);
    expect(await run(version, 'export', 'csv', 'run')).toMatch(
      new RegExp(`^0: .*"${part}","alice","Alice Ames".*"graded"`, 's'),
    );
  });

  test('the config means the same course', async () => {
    expect(await run(version, 'list', part)).toMatch(new RegExp(`^0: ${part} {2}Raft: leader election`));
  });
});

test('tokens, a corpus and a recorded run play today’s tests', async () => {
  const code = ['--submission', REFERENCE];
  expect(await run('ff4e6b4', 'fuzz', '2A', '--events', '1', '--corpus', 'fuzz.jsonl', ...code)).toContain(
    'known  2A/one-voter@60093~priorities.2572  passes now',
  );
  expect(await run('ff4e6b4', 'replay', 'shrunk-run.json', ...code)).toContain('2A/many-elections');
});

describe('0.2.0', () => {
  const cwd = folderAt('ac786471');
  const BOB = ['--submission', 'run/code/3bf8966a1800c8d9ccd1009a5cee23051fd1ef89a83275e4d2752ce3f78c197e'];

  test('its corpus and its recorded run still fail', async () => {
    expect((await labs(['fuzz', '3A', '--events', '1', '--corpus', 'fuzz.jsonl', ...BOB], { cwd })).stdout).toContain(
      'known  3A/re-election@362285  still fails',
    );
    expect((await labs(['replay', 'shrunk-run.json', ...BOB], { cwd })).stdout).toMatch(/fails +3A\/re-election/);
  });
});

describe.each([
  ['0.3.0', 'ef122b86'],
  ['0.4.0', '8ab10a49'],
  ['0.5.0', 'fcf94cb7'],
  ['0.6.0', '7b4447eb'],
  ['0.7.0', '9250cc62'],
  ['0.7.0', '691d7c12'],
  ['0.8.0', 'a34cba43'],
  ['0.8.0', 'a9a61dd5'],
  ['0.9.0', 'b78110e4'],
  ['0.9.0', '4d8786f9'],
  ['0.10.0', 'd1f1fd21'],
  ['0.10.0', '9ea96489'],
  ['0.11.0', '382a837b'],
  ['0.11.0', '96e7d113'],
  ['0.12.0', '2ed78fb8'],
  ['0.13.0', 'ff676368'],
  ['0.14.0', '3e33f034'],
])('%s at %s', (release, commit) => {
  test('its term has the same grades when it is reported again', async () => {
    const grades = () => readFileSync(join(folderAt(commit), 'term', 'grades.csv'), 'utf8');
    const before = grades();
    expect(await run(commit, 'report', 'term')).toMatch(/^0: /);
    expect(grades()).toBe(before);
  });

  test('shows the stored reasons for a mark', async () => {
    const output = await run(commit, 'verify', 'term/lab3a', '--student', 'alice');
    expect(output).toMatch(/^0: alice.*: \d+ of \d+/);
    expect(output.includes(`labs ${release}`), 'only another release is named').toBe(release !== labsVersion());
  });
});

test.each([
  ...[
    'fcf94cb7',
    '7b4447eb',
    '9250cc62',
    '691d7c12',
    'a34cba43',
    'a9a61dd5',
    'b78110e4',
    '4d8786f9',
    '9ea96489',
    '96e7d113',
  ].map((commit) => `${commit}/own-tests`),
  ...['4d8786f9', '9ea96489', '96e7d113'].map((commit) => `${commit}/scenarios`),
  '2ed78fb8/own-lab',
  'ff676368/own-lab',
  '3e33f034/own-lab',
])('a class with the staff’s tests, %s, has the same grades when it is reported again', async (cwd) => {
  const grades = () => readFileSync(join(folderAt(cwd), 'run', 'grades.csv'), 'utf8');
  const before = grades();
  const pages = cwd === '3e33f034/own-lab' ? '4' : '[23]';
  expect(await run(cwd, 'report', 'run')).toMatch(new RegExp(`^0: .*the class, with ${pages} pages of submissions`));
  expect(grades()).toBe(before);
});

test.each([
  'ac786471',
  'ef122b86',
  '8ab10a49',
  'fcf94cb7',
  '7b4447eb',
  '9250cc62',
  '691d7c12',
  'a34cba43',
  'a9a61dd5',
  'b78110e4',
  '4d8786f9',
  'd1f1fd21',
  '9ea96489',
  '382a837b',
  '96e7d113',
  '2ed78fb8',
  'ff676368',
  '3e33f034',
])('the commands, options and choices of %s are still there, or the changelog has the upgrade step', (version) => {
  const lines = readFileSync(join(folderAt(version), 'surface.txt'), 'utf8').match(/^labs .*/gm) ?? [];
  expect(lines.length).toBeGreaterThan(250);
  const program = makeProgram();
  expect(lines.filter((line) => !accepts(program, line.split(' ').slice(1)))).toEqual([]);
});

const CHANGELOG = readFileSync(packagePath('CHANGELOG.md'), 'utf8');

/** @param words a line of `surface.txt`, such as `ci --hints <level> {off,rule,scenario}`. */
function accepts(command: Command, [word = '', ...rest]: readonly string[]): boolean {
  // This word is an argument, and no command of its own.
  if (command.name() === 'maelstrom' && word === 'test') return accepts(command, rest);
  if (/^\w/.test(word)) {
    const inner = command.commands.find((each) => [each.name(), ...each.aliases()].includes(word));
    return inner !== undefined && accepts(inner, rest);
  }
  if (!word.startsWith('-')) return word === '' || command.registeredArguments.length > 0;
  const flags = [word, ...rest].filter((each) => /^-[\w-]+,?$/.test(each)).map((flag) => flag.replace(',', ''));
  const choices = /\{(.*)\}/.exec(rest.join(' '))?.[1]?.split(',') ?? [];
  const options = [...command.options, ...command.createHelp().visibleOptions(command)];
  return flags
    .filter((flag) => !CHANGELOG.includes(`| \`${flag}\` is gone. | Write \``))
    .every((flag) =>
      options.some(
        ({ short, long, argChoices = choices }) =>
          [short, long].includes(flag) && choices.every((choice) => argChoices.includes(choice)),
      ),
    );
}
