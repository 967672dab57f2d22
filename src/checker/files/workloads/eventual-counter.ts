import { ParseError } from 'porcupine-ts';
import type { JepsenOperation } from '../jepsen.ts';
import { finalReads, isBefore, isRead, type JepsenWorkload } from './workload.ts';

export const eventualCounter: JepsenWorkload = {
  id: 'eventual-counter',
  title: 'a counter that eventually shows the sum of its additions',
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
    // An addition without an end stays open for all later reads, so the bounds of those are kept.
    const endless: JepsenOperation[] = [];
    let [least, most] = [0, 0];
    for (const read of reads) {
      while (begun < adds.length && !isBefore(read, adds[begun]!)) unsettled.push(adds[begun++]!);
      for (const add of unsettled) {
        if (isBefore(add, read)) certain += numberOf(add);
        if (add.returnAt !== undefined || add.callAt > read.callAt) continue;
        endless.push(add);
        [least, most] = [least + Math.min(numberOf(add), 0), most + Math.max(numberOf(add), 0)];
      }
      unsettled = unsettled.filter((add) =>
        add.returnAt === undefined ? add.callAt > read.callAt : !isBefore(add, read),
      );
      const open = unsettled.filter((add) => !isBefore(read, add)).map(numberOf);
      const wanted = numberOf(read) - certain;
      const isPossible = read.isFinal
        ? canAddUp([...endless.map(numberOf), ...open], wanted)
        : least + boundOf(open, Math.min) <= wanted && wanted <= most + boundOf(open, Math.max);
      if (isPossible) continue;
      const others =
        open.length + endless.length === 0
          ? ''
          : ', and no choice among the unacknowledged ones explains the difference';
      const reason = `a read shows ${read.value}, but the acknowledged additions sum to ${certain}${others}`;
      return { anomaly: 'wrong-sum', reason, witness: [read] };
    }
    return reads.length > 0 || !hasMarks ? 'ok' : 'unread';
  },
};

const SUMS_MAX = 100_000;

/** True if some of the amounts have this sum. Beyond {@link SUMS_MAX} different sums, only the least and the greatest count. */
function canAddUp(amounts: readonly number[], wanted: number): boolean {
  const sums = new Set([0]);
  for (const amount of amounts) {
    if (sums.size > SUMS_MAX) return boundOf(amounts, Math.min) <= wanted && wanted <= boundOf(amounts, Math.max);
    for (const sum of [...sums]) sums.add(sum + amount);
  }
  return sums.has(wanted);
}

function boundOf(amounts: readonly number[], pick: typeof Math.min): number {
  return amounts.reduce((sum, amount) => sum + pick(amount, 0), 0);
}

function numberOf({ value, line, f }: JepsenOperation): number {
  if (value === null || typeof value === 'number') return value ?? 0;
  throw new ParseError(line, `a number as the value of :${f}`, JSON.stringify(value));
}
