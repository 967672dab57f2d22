import type { Miscount } from '../../../testkit/lab-test/observations/calls.ts';
import { cut } from '../../../testkit/lab-test/observations/queries.ts';
import type { Call } from './history-checker.ts';
import { canonicalJson, piecesOf } from './key-among.ts';

/**
 * An argument of an earlier operation that a wrong result has more often than all right ones, or else less often.
 *
 * @param allowed the right results that are known, as JSON.
 * @param skipped the number of leading arguments that are keys.
 */
export function miscountedItem(
  result: string,
  allowed: readonly string[],
  earlier: readonly Call[],
  skipped: number,
): { miscount: Miscount; write: Call } | undefined {
  // A number may be wrong, but it neither lacks nor repeats another one.
  if (typeof JSON.parse(result) === 'number') return undefined;
  const countIn = (json: string) => counterFor(JSON.parse(json));
  const inResult = countIn(result);
  const inAllowed = allowed.map(countIn);
  const found = earlier.toReversed().flatMap((write) =>
    (JSON.parse(write.input.args) as unknown[])
      .slice(skipped)
      .flatMap(piecesOf)
      .filter((piece) => piece !== '' && piece !== null && typeof piece !== 'boolean')
      .flatMap((piece) => {
        const times = inResult(piece);
        const right = inAllowed.map((count) => count(piece));
        const rightTimes = Math.min(Math.max(times, Math.min(...right)), Math.max(...right));
        // A stale value also has what no right one has, but nothing in it is repeated. A pending write may be absent.
        const isWrong = times > rightTimes ? rightTimes > 0 : times < rightTimes && write.returnAt !== undefined;
        return isWrong ? { write, miscount: { item: cut(canonicalJson(piece)), times, rightTimes } } : [];
      }),
  );
  // A short text may only be a part of a longer one.
  const longestFirst = found.sort((a, b) => b.miscount.item.length - a.miscount.item.length);
  return longestFirst.find(({ miscount }) => miscount.times > miscount.rightTimes) ?? longestFirst[0];
}

/** Counts a text within the strings of a value, and anything else among its pieces. */
function counterFor(value: unknown): (item: unknown) => number {
  const pieces = piecesOf(value);
  const strings = pieces.filter((piece) => typeof piece === 'string');
  const others = pieces.filter((piece) => typeof piece !== 'string').map(canonicalJson);
  return (item) => {
    if (typeof item === 'string') return strings.reduce((sum, each) => sum + each.split(item).length - 1, 0);
    const json = canonicalJson(item);
    return others.filter((each) => each === json).length;
  };
}
