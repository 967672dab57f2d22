import { ParseError } from 'porcupine-ts';
import type { JepsenOperation } from '../jepsen.ts';
import { isMap } from '../jepsen-values.ts';
import { type Finding, isRead, type JepsenWorkload } from './workload.ts';

/** @see jepsen.tests.bank, whose names the anomalies have */
export const bank: JepsenWorkload = {
  id: 'bank',
  title: 'accounts with transfers between them: every read shows the same total, and no negative balance',
  names: ['transfer', 'read'],
  recognizes: (history) =>
    history.some(({ f }) => f === 'transfer') ||
    (history.every(({ f }) => f === 'read') && history.some(({ value }) => isMap(value))),
  judge(history, { totalAmount, allowNegativeBalances = false } = {}) {
    const reads = history.filter(isRead);
    const [first] = reads;
    if (first === undefined) return 'unread';
    const accounts = new Set(balancesOf(first).keys());
    const total = totalAmount ?? sumOf(balancesOf(first));
    for (const read of reads) {
      const balances = balancesOf(read);
      const found = (anomaly: string, reason: string, others: JepsenOperation[] = []): Finding => ({
        anomaly,
        reason,
        witness: [...others, read],
      });
      for (const [account, balance] of balances) {
        if (!accounts.has(account)) return found('unexpected-key', `the first read has no account ${account}`, [first]);
        if (balance === null) return found('nil-balance', `account ${account} has no balance`);
      }
      if (sumOf(balances) !== total) {
        const reason = `the balances of a read add up to ${sumOf(balances)}, but the bank holds ${total}`;
        return found('wrong-total', reason, totalAmount === undefined ? [first] : []);
      }
      const negative = allowNegativeBalances ? undefined : [...balances].find(([, balance]) => Number(balance) < 0);
      if (negative === undefined) continue;
      const reason = `account ${negative[0]} holds ${negative[1]}; --allow-negative-balances allows that`;
      return found('negative-value', reason);
    }
    return 'ok';
  },
};

function balancesOf({ value, line }: JepsenOperation): Map<string, number | null> {
  const entries = Object.entries(value ?? {});
  const areBalances = entries.every(([, balance]) => balance === null || typeof balance === 'number');
  if (isMap(value ?? {}) && areBalances) return new Map(entries as [string, number | null][]);
  throw new ParseError(line, 'a map of accounts to balances as the value of a :read', JSON.stringify(value));
}

function sumOf(balances: ReadonlyMap<string, number | null>): number {
  return [...balances.values()].reduce<number>((sum, balance) => sum + (balance ?? 0), 0);
}
