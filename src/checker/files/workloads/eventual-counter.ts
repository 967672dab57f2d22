import { ParseError } from 'porcupine-ts';
import type { JepsenOperation } from '../jepsen.ts';
import { finalReads, isBefore, isRead, type JepsenWorkload } from './workload.ts';

export const eventualCounter: JepsenWorkload = {
  id: 'eventual-counter',
  title: 'a counter that shows the sum of its additions in the end',
  names: ['add', 'read'],
  recognizes(history) {
    const amounts = history.filter(({ f }) => f === 'add').map(({ value }) => value);
    const reads = history.filter(isRead);
    if (reads.length > 0) return amounts.length > 0 && reads.some(({ value }) => typeof value === 'number');
    // A set gets each element once.
    return amounts.every((amount) => typeof amount === 'number') && new Set(amounts).size < amounts.length;
  },
  judge(history) {
    // Maelstrom marks the reads that count. Jepsen's own counter marks none, and judges all.
    const hasMarks = history.some(({ isFinal }) => isFinal);
    const reads = hasMarks ? finalReads(history) : history.filter(isRead);
    const adds = history.filter(({ f, aborted }) => f === 'add' && !aborted);
    let begun = 0;
    let unsettled: JepsenOperation[] = [];
    let certain = 0;
    for (const read of reads) {
      while (begun < adds.length && !isBefore(read, adds[begun]!)) unsettled.push(adds[begun++]!);
      for (const add of unsettled) if (isBefore(add, read)) certain += numberOf(add);
      unsettled = unsettled.filter((add) => !isBefore(add, read));
      const open = unsettled.filter((add) => !isBefore(read, add)).map(numberOf);
      if (canAddUp(open, numberOf(read) - certain, read.isFinal ? SUMS_MAX : 0)) continue;
      const others = open.length === 0 ? '' : ', and no choice among the unacknowledged ones explains the difference';
      const reason = `a read shows ${read.value}, but the acknowledged additions make ${certain}${others}`;
      return { anomaly: 'wrong-sum', reason, witness: [read] };
    }
    return reads.length > 0 || !hasMarks ? 'ok' : 'unread';
  },
};

const SUMS_MAX = 100_000;

/** True if some of the amounts have this sum. Beyond `sumsMax` different sums, only the least and the greatest count. */
function canAddUp(amounts: readonly number[], wanted: number, sumsMax: number): boolean {
  const bound = (pick: typeof Math.min) => amounts.reduce((sum, amount) => sum + pick(amount, 0), 0);
  const sums = new Set([0]);
  for (const amount of amounts) {
    if (sums.size > sumsMax) return bound(Math.min) <= wanted && wanted <= bound(Math.max);
    for (const sum of [...sums]) sums.add(sum + amount);
  }
  return sums.has(wanted);
}

function numberOf({ value, line, f }: JepsenOperation): number {
  if (value === null || typeof value === 'number') return value ?? 0;
  throw new ParseError(line, `a number as the value of :${f}`, JSON.stringify(value));
}
