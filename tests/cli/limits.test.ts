import { readFileSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { packagePath } from '../../src/base/package-path.ts';
import { INPUT_BYTES_MAX, NESTING_MAX, readInput, tooDeepAt } from '../../src/base/read-input.ts';
import { showNumber } from '../../src/base/show-number.ts';
import { NESTED_MAX } from '../../src/class/intake/read-upload.ts';
import { BYTES_MAX, DEPTH_MAX, FILES_MAX } from '../../src/class/intake/submission-files.ts';
import { numberIn, TABLE_COLUMNS_MAX, TABLE_LINES_MAX, Table } from '../../src/class/tables/table.ts';
import { PRINTED_CHARS_MAX } from '../../src/harness/nodes/effects/format.ts';
import { labs } from './in-process.ts';
import { folderWith, IDLE_RAFT, raftModule, withoutNotes } from './labs.ts';

const nested = (depth: number) => '['.repeat(depth) + ']'.repeat(depth);
const TEST = 'test raft/election/initial-election --seeds 1 --jobs 1';

/** Commands, with the file that each of them reads. */
const READERS = [
  ['list', 'grading.config.json', 'config'],
  ['replay run.json', 'run.json', 'run file'],
  [`${TEST} --reporter gradescope --metadata metadata.json`, 'metadata.json', 'file of metadata'],
  ['export csv grades.json', 'grades.json', 'file of a class run'],
] as const;

describe('a file beyond a limit is refused', () => {
  test.each(READERS)('by labs %s, for its size', async (command, name, kind) => {
    const cwd = folderWith({ [name]: '', 'raft.ts': '' });
    truncateSync(join(cwd, name), 600_000_000);
    const { exitCode, stderr } = await labs(command.split(' '), { cwd });
    expect([exitCode, withoutNotes(stderr).split('\n')[0]]).toEqual([
      2,
      `error: cannot read ${name}: it has 600,000,000 bytes, and a ${kind} may have at most ${INPUT_BYTES_MAX[kind] / 1e6} MB`,
    ]);
  });

  test.each(READERS)('by labs %s, for its depth', async (command, name) => {
    const cwd = folderWith({ [name]: `\n${nested(20_000)}`, 'raft.ts': '' });
    const { exitCode, stderr } = await labs(command.split(' '), { cwd });
    expect([exitCode, withoutNotes(stderr).split('\n')[0]]).toEqual([
      2,
      `error: cannot read ${name}: line 2, column 501: brackets are nested more than 500 deep`,
    ]);
  });

  test('if it is a table with too many bytes, lines or columns', () => {
    const folder = folderWith({ 'long.csv': 'a\n'.repeat(TABLE_LINES_MAX + 1), 'large.csv': '' });
    truncateSync(join(folder, 'large.csv'), 600_000_000);
    expect(() => Table.read(join(folder, 'large.csv'))).toThrow('a table may have at most 50 MB');
    expect(() => Table.read(join(folder, 'long.csv'))).toThrow('at most 1,100,000 lines');
    expect(() => new Table('wide.csv', ','.repeat(TABLE_COLUMNS_MAX))).toThrow('at most 100,000 columns');
  });

  test.runIf(process.platform === 'linux')('if it has no end', () => {
    expect(() => readInput('secret', '/dev/zero')).toThrow('it has more than 1,000,000 bytes');
  });

  test.each([
    `{"client":1,"call":0,"op":"write","key":"x","value":${nested(20_000)}}`,
    `{:type :invoke, :f :write, :process 0, :value ${nested(20_000)}}`,
    `{"type":"invoke","f":"write","process":0,"value":${nested(20_000)}}`,
  ])('if it is a deep history (%#)', async (history) => {
    const { exitCode, stderr } = await labs(['check', 'history'], { cwd: folderWith({ history }) });
    expect([exitCode, stderr]).toEqual([
      2,
      expect.stringContaining('line 1: expected a value whose brackets are nested at most 500 deep'),
    ]);
  });

  test('if it is deep code, with its place', async () => {
    const cwd = folderWith({ 'raft.ts': raftModule(`return ${IDLE_RAFT};`, `\nconsole.log(${nested(20_000)});`) });
    const { exitCode, stderr } = await labs(TEST.split(' '), { cwd });
    expect(exitCode).toBe(2);
    expect(stderr).toMatch(/raft\.ts:2:\d+: brackets are nested more than 500 deep/);
  });
});

test('brackets in strings and comments do not count', () => {
  const open = '['.repeat(NESTING_MAX + 1);
  expect(
    tooDeepAt(`"\\"${open}" '${open}' \`\n${open}\` // ${open}\n /* ${open} */ ${nested(NESTING_MAX)}`),
  ).toBeUndefined();
  expect(tooDeepAt(`/"/\n${open}`)).toEqual({ line: 2, column: NESTING_MAX + 1 });
});

test('the manual has every limit', () => {
  const page = readFileSync(packagePath('docs', 'reference', 'limits.md'), 'utf8');
  const sizes = [...Object.values(INPUT_BYTES_MAX), BYTES_MAX].map((bytes) => `${showNumber(bytes / 1e6)} MB`);
  const others = [
    `${NESTING_MAX} brackets`,
    `${DEPTH_MAX} folders`,
    `${NESTED_MAX} archives`,
    `${showNumber(FILES_MAX)} files`,
  ];
  const lengths = [
    `${showNumber(TABLE_LINES_MAX)} lines, ${showNumber(TABLE_COLUMNS_MAX)} columns`,
    `${PRINTED_CHARS_MAX / 1e6} million characters`,
  ];
  expect([...sizes, ...others, ...lengths].filter((limit) => !page.includes(` ${limit}`))).toEqual([]);
});

test('a table may have digits in full width', () => {
  expect(['２．５', '１０', '²', '½'].map(numberIn)).toEqual([2.5, 10, undefined, undefined]);
});

describe('a member of a history that labs does not know', () => {
  const check = (...lines: object[]) =>
    labs(['check', 'history'], { cwd: folderWith({ history: lines.map((line) => JSON.stringify(line)).join('\n') }) });
  const write = { client: 1, call: 0, return: 1, op: 'write', key: 'x', value: 1 };
  const read = { client: 2, call: 2, return: 3, op: 'read', key: 'x', value: 1 };

  test('is ignored, and named', async () => {
    const { exitCode, stdout } = await check({ ...write, return: undefined, node: 'n1' }, { ...read, index: 1 });
    expect([exitCode, stdout]).toEqual([0, expect.stringContaining('it does not know: "node", "index"')]);
  });

  test.each([
    ['no member "retrun"', [write, { ...read, return: undefined, retrun: 3 }]],
    ['no member "result"', [write, { ...read, value: undefined, result: 2 }]],
    ['has "return", but some have "end"', [{ ...read, return: undefined, end: 3 }]],
  ])('is refused if it may stand for an absent one: %s', async (words, lines) => {
    expect(await check(...lines)).toMatchObject({ exitCode: 2, stderr: expect.stringContaining(words) });
  });
});
