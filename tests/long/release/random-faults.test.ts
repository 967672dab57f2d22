import { describe, test } from 'vitest';
import { expectUnnoticed, SEEN_AS_ONE } from '../lectures/compare/random-faults.ts';

/** With the first seed, a server misses that it was given up and taken back. */
const SEEDS = Array.from({ length: 30 }, (_, i) => 6862 + i);

describe.each(SEEN_AS_ONE.map((each) => [each.system.id, each] as const))(
  'clients of %s notice nothing of thirty schedules of faults',
  (_, settled) => {
    test.each(SEEDS)('seed %i', (seed) => expectUnnoticed(settled, seed));
  },
);
