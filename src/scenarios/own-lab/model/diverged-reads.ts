import type { FailureDetails } from '../../../testkit/lab-test/failure.ts';
import { differenceOfLong } from '../../../testkit/lab-test/observations/calls.ts';
import { cut } from '../../../testkit/lab-test/observations/queries.ts';
import { parseExactly } from '../../exact-json.ts';
import { answerOf, named, SHOWN_MAX } from './expect-model.ts';
import type { Call } from './history-checker.ts';
import { canonicalJson } from './key-among.ts';
import { miscountedItem } from './miscounted-item.ts';

/**
 * Two reads with different results; undefined if all agree.
 *
 * @param reads the same operation of several clerks.
 * @param earlier the calls before the final reads.
 */
export function divergedReads(reads: readonly Call[], earlier: readonly Call[]): FailureDetails | undefined {
  const results = reads.flatMap((read) =>
    read.output === undefined ? [] : { read, json: canonicalJson(parseExactly(read.output)), output: read.output },
  );
  const sizeOf = (json: string): number => (json === 'null' ? 0 : json.length);
  // The shortest result most likely lacks something that the longest one has.
  const [short, ...others] = results.sort((a, b) => sizeOf(a.json) - sizeOf(b.json));
  const long = others.findLast(({ json }) => json !== short?.json);
  if (short === undefined || long === undefined) return undefined;
  const { args } = short.read.input;
  const key = JSON.stringify(JSON.parse(args)[0]);
  const onKey = earlier.filter(({ input }) => key === undefined || input.args.includes(key));
  const found = miscountedItem(short.output, [long.output], onKey, 0);
  return {
    kind: 'diverged-reads',
    ...named(short.read),
    result: cut(short.output),
    other: { ...named(long.read), result: cut(long.output) },
    earlier: (found ? [found.write] : onKey.slice(-SHOWN_MAX)).map(named),
    ...(found && { miscount: found.miscount }),
    ...differenceOfLong([long.output], short.output),
    evidence: [answerOf(short.read)],
  };
}
