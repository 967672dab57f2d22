import { placesIn, type SourcePlace } from '../../runner/submission/stack-map.ts';
import type { Remark } from '../../testkit/lab-test/remarks.ts';
import type { QuotedLine, RootCause } from '../../testkit/lab-test/root-cause.ts';

type Quote = (place: SourcePlace) => QuotedLine | undefined;

/**
 * Adds a pause that replays have confirmed to a cause. Its line is only a guess: the failure was observed elsewhere, and the pause may
 * only have exposed a mistake in another line.
 */
export function withPause(cause: RootCause, remarks: readonly Remark[], quote: Quote): RootCause {
  const { heading, stack = '' } = remarks.find((remark) => remark.heading !== undefined) ?? {};
  const [site] = placesIn(stack);
  const paused = site && quote(site);
  if (heading === undefined || paused === undefined) return cause;
  const proved = cause.lines.filter(({ certainty }) => certainty === 'proved');
  const isPaused = ({ file, line }: QuotedLine) => file === paused.file && line === paused.line;
  const note = 'one pause before this line fails the test';
  const lines: QuotedLine[] = proved.some(isPaused)
    ? proved.map((each) => (isPaused(each) ? { ...each, note } : each))
    : [...proved, { ...paused, certainty: 'guess', note }];
  if (cause.place !== undefined) return { ...cause, lines };
  const { stall: _, ...rest } = cause;
  return { ...rest, mistake: { step: heading }, lines };
}
