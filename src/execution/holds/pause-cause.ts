import { placesIn, type SourcePlace } from '../../submission/stack-map.ts';
import type { Remark } from '../../testkit/lab-test/remarks.ts';
import type { QuotedLine, RootCause } from '../../testkit/lab-test/root-cause.ts';

/** What a goroutine has checked is above its pause, and what it then does is below. */
const LINES = { above: 4, below: 3 } as const;

type Quote = (place: SourcePlace) => QuotedLine | undefined;

/** Adds a confirmed pause to a cause. A line that the run itself proves wrong keeps the heading: the pause may only have exposed it. */
export function withPause(cause: RootCause, remarks: readonly Remark[], quote: Quote): RootCause {
  const { heading, stack = '' } = remarks.find((remark) => remark.heading !== undefined) ?? {};
  const [site] = placesIn(stack);
  const paused = site && quote(site);
  if (heading === undefined || site === undefined || paused === undefined) return cause;
  const { file, line, column } = paused;
  const isOther = (other: QuotedLine) => other.file !== file || other.line !== line;
  if (cause.place !== undefined) {
    const proved = cause.lines.filter(({ certainty }) => certainty === 'proved');
    const noted: QuotedLine = { ...paused, certainty: 'proved', note: 'one pause before this line fails the test' };
    const lines = proved.every(isOther) ? [...proved, noted] : proved.map((each) => (isOther(each) ? each : noted));
    return { ...cause, lines };
  }
  const { stall: _, ...rest } = cause;
  return {
    ...rest,
    keys: [...cause.keys, `line ${file}:${line}`],
    mistake: { step: heading },
    place: { file, line, column },
    lines: [
      { ...paused, certainty: 'proved', note: 'the same seed passes without the pause' },
      ...linesAround(line, (number) => quote({ ...site, line: number })).filter(isOther),
    ],
  };
}

/** A line of Go and its neighbours in the same function, without blank lines and comments. */
export function linesAround<Line extends Pick<QuotedLine, 'text' | 'column'>>(
  line: number,
  read: (line: number) => Line | undefined,
): Line[] {
  const walk = (from: number, step: 1 | -1, count: number) => {
    const lines: Line[] = [];
    for (let at = from; lines.length < count; at += step) {
      const next = read(at);
      if (next === undefined) break;
      if (next.text !== '' && !next.text.startsWith('//')) lines.push(next);
      if (next.column === 1 && /^(func\b|\})/.test(next.text)) break;
    }
    return lines;
  };
  return [...walk(line, -1, 1 + LINES.above).reverse(), ...walk(line, 1, 1 + LINES.below).slice(1)];
}
