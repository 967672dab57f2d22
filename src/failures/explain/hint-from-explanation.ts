import { showNumber } from '../../base/show-number.ts';
import { shownLine } from '../../base/shown-text.ts';
import { withGoNames } from '../../testkit/lab-test/go-names.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import { hasOwnPlace, type RunFailure } from '../../testkit/lab-test/test-run.ts';
import type { KeyEvent } from '../obligations/obligation.ts';
import { RULES } from '../obligations/rules.ts';
import { hasService } from '../record/requests.ts';

const SEEN_CHARS_MAX = 240;
const BELOW_SERVICE = 'this step is your Raft’s: mend it before you change the service';

interface Told {
  run: RecordedRun;
  keyEvents: readonly KeyEvent[];
}

/**
 * The hint of a failure whose explanation is known: the mistake, and the rule that it breaks. Where the explanation shows no rule, the
 * failure keeps its own hint. If it has no advice at all, the hint says what was seen, or stays empty.
 *
 * @param namesStep false for a view that shows the wrong step elsewhere.
 */
export function hintFromExplanation(explanation: Told, failure: RunFailure, { namesStep = true } = {}): string {
  const mistake = mistakeIn(explanation, failure);
  if (mistake === undefined) return failure.hint;
  const seen = `at ${showNumber(explanation.run.step(mistake.event)?.atMs ?? 0)} ms, ${shownLine(mistake.text, SEEN_CHARS_MAX)}`;
  const lines = hintNamesStep(explanation, failure)
    ? [namesStep && seen, brokenRule(explanation, failure)?.rule]
    : [failure.hint];
  return [...lines, mistake.isOfRaft && hasService(explanation.run) && BELOW_SERVICE].filter(Boolean).join('\n');
}

/** Does the hint name the wrong step? */
export function hintNamesStep(explanation: Told, failure: RunFailure): boolean {
  const mistake = mistakeIn(explanation, failure);
  const hasAdvice = Boolean(failure.hint || failure.usualCauses);
  return mistake !== undefined && (mistake.rule !== undefined || mistake.certainty !== 'seen' || !hasAdvice);
}

/** The rule that an explanation shows to be broken, and the step that breaks it, in words. */
export function brokenRule(explanation: Told, failure: RunFailure): { step: string; rule: string } | undefined {
  const { rule: name, text = '' } = mistakeIn(explanation, failure) ?? {};
  if (name === undefined) return undefined;
  const rule = explanation.run.record.hasGoNames ? withGoNames(RULES[name]) : RULES[name];
  return { step: shownLine(text, SEEN_CHARS_MAX), rule };
}

/** The step that is proved wrong. */
export function mistakeIn({ keyEvents }: Told, failure: RunFailure): KeyEvent | undefined {
  const found = failure.cause === 'ignored-value' ? undefined : keyEvents.find(({ role }) => role === 'mistake');
  if (failure.stuck !== undefined) return undefined;
  // A failure with a place of its own knows more than its checker's steps, unless a process has ended over a broken rule.
  const hasEnded = failure.kind === 'crash' || (failure.kind === 'liveness' && !failure.cause && !failure.holds);
  return hasOwnPlace(failure) && (!hasEnded || found?.rule === undefined) ? undefined : found;
}
