import type { Workload } from '../workload.ts';

const PAIRS = 4;
const BALANCE = 1_000;

/**
 * Requests for the same few accounts, which come in pairs. A request reads one account of a pair and writes the other,
 * as lecture 14's T1 and T2 do, or writes both, or reads both. A system that does not validate its reads fails here.
 */
export const pairs: Workload = {
  id: 'pairs',
  title: `${PAIRS} pairs of accounts; clients read one account of a pair and change the other, or read or change both`,
  steps: ['read', 'add'],
  severalSteps: 'always',
  usualRequests: 100,
  setUp: Array.from({ length: 2 * PAIRS }, (_, i) => ({
    id: `open ${i}`,
    steps: [{ op: 'add', key: `account ${i}`, amount: BALANCE }],
  })),
  next({ random }) {
    const pair = 2 * random.int(0, PAIRS - 1);
    const [one, other] = random.shuffle([`account ${pair}`, `account ${pair + 1}`]) as [string, string];
    const read = (key: string) => ({ op: 'read', key }) as const;
    const add = (key: string) => ({ op: 'add', key, amount: random.int(-10, 10) }) as const;
    if (random.chance(0.5)) return [read(one), add(other)];
    return random.chance(0.5) ? [add(one), add(other)] : [read(one), read(other)];
  },
};
