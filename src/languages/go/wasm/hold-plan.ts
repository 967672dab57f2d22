import type { HoldPlan } from '../../../harness/nodes/hold.ts';
import { numberOf } from './mailbox.ts';

/** The seed from which a program draws its holds; 0: they are listed. */
export function holdSeed(plan: HoldPlan): number {
  return 'seed' in plan ? numberOf(plan.seed) || 1 : 0;
}

/** Holds as `src/languages/go/guest/node/hold-list.go` reads them, with one character for each byte. */
export function listedHolds(plan: HoldPlan): string {
  const lines = ('list' in plan ? plan.list : [])
    .toSorted((a, b) => (a.fromMs ?? 0) - (b.fromMs ?? 0))
    .map(({ at, ms, untilMessage, fromMs, skip = 0 }) => {
      const numbers = [fromMs ?? 0, fromMs === undefined ? 0 : skip + 1, ms, untilMessage ? 1 : 0];
      return `${numbers.map(Math.floor).join('\t')}\t${at.replaceAll('\n', ' ')}\n`;
    });
  return Buffer.from(lines.join('')).toString('latin1');
}
