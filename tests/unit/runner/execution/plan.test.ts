import { describe, expect, it } from 'vitest';
import { EDITION } from '../../../../src/base/edition.ts';
import { findCourse } from '../../../../src/labs/courses/registry.ts';
import { expandParts } from '../../../../src/runner/config/names.ts';
import { planRuns } from '../../../../src/runner/execution/plan.ts';
import { MAX_SEED, parseToken, tokenOf } from '../../../../src/runner/execution/token.ts';

const course = findCourse('2022');

describe('a plan', () => {
  it('runs each test with its seeds in order, from the first one', () => {
    const request = { course, pattern: undefined, seed: 7, seeds: 3 };
    const plannedRuns = planRuns({ ...request, parts: ['2A/re-election', '2A/initial-election'] });
    expect(plannedRuns.map(({ test, seed }) => `${test.id}@${seed}`)).toEqual([
      ...[7, 8, 9].map((seed) => `2A/re-election@${seed}`),
      ...[7, 8, 9].map((seed) => `2A/initial-election@${seed}`),
    ]);
  });

  it('has parts in the order of the course, each once', () => {
    expect(expandParts(course, ['4B,2', '1', '2A'])).toEqual(['1', '2A', '2B', '2C', '2D', '4B']);
  });

  it.each(['2A/initial-election', 'raft/election/initial-election'])('takes the test %s for no part', (name) => {
    expect(() => expandParts(course, [name])).toThrow(
      expect.objectContaining({
        message: `expected a part, but got the test '${name}'`,
        hint: 'name its whole part, 2A',
      }),
    );
  });
});

describe('a replay token', () => {
  it('names a test, a seed and perhaps a strategy, and comes back as it was', () => {
    for (const token of [`2B/backup@${MAX_SEED}v${EDITION}`, `2B/backup@${MAX_SEED}v${EDITION}~delays.3`]) {
      expect(tokenOf(parseToken(course, token))).toBe(token);
    }
  });

  it('is refused with a seed that is too large, or a strategy that there is not', () => {
    expect(() => parseToken(course, `2B/backup@${MAX_SEED + 1}`)).toThrow(`'${MAX_SEED + 1}' is not a seed`);
    for (const token of ['2B/backup', '2B/backup@1~luck.3', '2B/backup@1~toString.3', '2B/backup@1~delays']) {
      expect(() => parseToken(course, token)).toThrow(`'${token}' is not a replay token`);
    }
  });
});
