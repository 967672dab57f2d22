import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { labs } from '../../cli/in-process.ts';
import { folderWith } from '../../cli/labs.ts';
import { oldData } from '../../old-data.ts';

const OLD = oldData('ff4e6b4');
const VOTES_TWICE = join(OLD, 'run', 'code', '295280e5d23ccbc266e81efe58866d7b65b41e7aad722df03ed5b0b5d995f5fb');

describe('labs ci with code that fails only 3A/two-candidates', () => {
  const ci = async (tests: object, optional: string[], ...args: string[]) => {
    const parts = { '3A': { points: 2, optional, tests: { '3A/initial-election': 2, ...tests } } };
    const assignments = { first: { parts: ['3A'], deadline: '2026-10-01T23:59:00Z' } };
    const cwd = folderWith({
      'grading.config.json': JSON.stringify({ version: 1, course: '2026', seeds: 1, parts, assignments }),
    });
    const env = { GITHUB_ACTIONS: 'true', GITHUB_OUTPUT: join(cwd, 'output'), GITHUB_STEP_SUMMARY: '' };
    const { exitCode, stdout } = await labs(
      ['ci', ...args, '--submission', VOTES_TWICE, '--host', 'vm', '--jobs', '1'],
      { cwd, env },
    );
    return [exitCode, stdout.includes('::error'), /failed=(\d+)/.exec(readFileSync(env.GITHUB_OUTPUT, 'utf8'))?.[1]];
  };

  test('passes if the config leaves that test out, or makes it a challenge', async () => {
    expect(await ci({}, [], '3A')).toEqual([0, false, '0']);
    expect(await ci({ '3A/two-candidates': 1 }, ['3A/two-candidates'], '--assignment', 'first')).toEqual([
      0,
      false,
      '0',
    ]);
  });

  test('fails if the test is named, and counts tests instead of runs', async () => {
    expect(await ci({}, [], '3A/two-candidates', '--seeds', '2')).toEqual([1, true, '1']);
  });
});

test('a failure in a corpus of another edition is found again with another seed, and one note says why', async () => {
  const args = [
    'fuzz',
    '2A/one-voter',
    '--events',
    '1',
    '--jobs',
    '1',
    '--corpus',
    'fuzz.jsonl',
    '--submission',
    VOTES_TWICE,
  ];
  const { exitCode, stdout, stderr } = await labs(args, { cwd: OLD });
  expect(stderr.match(/^note: .*edition/gm)).toEqual(['note: fuzz.jsonl has runs from another edition']);
  expect([exitCode, stdout]).toEqual([
    1,
    expect.stringMatching(/2572 {2}still fails: .* voted for two.*\n.*test has changed/),
  ]);
});
