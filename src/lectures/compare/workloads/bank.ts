import type { Workload } from '../workload.ts';

const ACCOUNTS = 100;
const BALANCE = 1_000;
/** Share of the requests that add up a few accounts. */
const AUDIT_SHARE = 0.2;
const AUDITED = 4;

const NAMES = Array.from({ length: ACCOUNTS }, (_, i) => `account ${i}`);

/** Transfers between two accounts, and audits that read several accounts (lectures 11 and 13). */
export const bank: Workload = {
  id: 'bank',
  title: `transfers between ${ACCOUNTS} accounts; one request in five is an audit of ${AUDITED} accounts`,
  steps: ['read', 'add'],
  severalSteps: 'always',
  usualRequests: 500,
  setUp: NAMES.map((key, i) => ({ id: `open ${i}`, steps: [{ op: 'add', key, amount: BALANCE }] })),
  next({ random }) {
    const chosen = random.shuffle(NAMES);
    if (random.chance(AUDIT_SHARE)) return chosen.slice(0, AUDITED).map((key) => ({ op: 'read', key }));
    const [from, to] = chosen as [string, string];
    const amount = random.int(1, 10);
    return [
      { op: 'add', key: from, amount: -amount },
      { op: 'add', key: to, amount },
    ];
  },
};
