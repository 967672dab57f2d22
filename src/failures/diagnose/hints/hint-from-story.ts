import { showNumber } from '../../../base/show-number.ts';
import { shownLine } from '../../../base/shown-text.ts';
import { withGoNames } from '../../../labs/lab-test/go-names.ts';
import { hasOwnPlace, type RunFailure } from '../../../labs/lab-test/test-run.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import type { KeyEvent } from '../key-event.ts';
import { RULES } from './rules.ts';

const SEEN_CHARS_MAX = 240;

/**
 * The hint of a failure whose story is known: the mistake, and the rule that it breaks. Where the story shows no rule, the
 * failure keeps its own hint. If it has none, the hint says what was seen, or stays empty.
 */
export function hintFromStory(
  { run, keyEvents }: { run: RecordedRun; keyEvents: readonly KeyEvent[] },
  failure: RunFailure,
): string {
  const mistake = keyEvents.find(({ role }) => role === 'mistake');
  if (mistake === undefined || hasOwnPlace(failure) || failure.cause === 'ignored-value') return failure.hint;
  const seen = `at ${showNumber(run.step(mistake.event)?.atMs ?? 0)} ms, ${shownLine(mistake.text, SEEN_CHARS_MAX)}`;
  if (mistake.rule === undefined) return failure.hint || seen;
  const rule = RULES[mistake.rule];
  return `${seen}\n${run.record.hasGoNames ? withGoNames(rule) : rule}`;
}
