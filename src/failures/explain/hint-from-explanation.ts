import { showNumber } from '../../base/show-number.ts';
import { shownLine } from '../../base/shown-text.ts';
import { withGoNames } from '../../testkit/lab-test/go-names.ts';
import { inLanguage } from '../../testkit/lab-test/in-language.ts';
import type { RootCause } from '../../testkit/lab-test/root-cause.ts';
import { hasOwnPlace, type RunFailure } from '../../testkit/lab-test/test-run.ts';
import type { KeyEvent } from '../obligations/key-event.ts';
import { RULES } from '../obligations/rules.ts';
import { hasService } from '../record/requests.ts';
import { sentenceOf } from '../record/row.ts';
import type { Explanation } from './explanation.ts';

const SEEN_CHARS_MAX = 240;
const BELOW_SERVICE = 'this step is your Raft’s: mend it before you change the service';

/** A failure's hint, given its explanation. */
export interface ExplainedHint {
  text: string;
  /** The same without the wrong step, for a view that marks this step. */
  besideStep: string;
  /** True if the text names the wrong step. */
  namesStep: boolean;
  /** The wrong step and its rule in words. */
  mistake?: RootCause['mistake'];
}

/** The hint of a failure to which an explanation adds nothing. */
export function plainHint(text: string): ExplainedHint {
  return { text, besideStep: text, namesStep: false };
}

/**
 * The hint of a failure whose explanation is known: the mistake, and the rule that it breaks. Where the explanation shows no rule, the
 * failure keeps its own hint. If it has no advice at all, the hint says what was seen, or stays empty.
 *
 * @param advice further lines, such as one about a missing `await`.
 */
export function hintFromExplanation(
  explanation: Explanation,
  { hint, usualCauses }: Pick<RunFailure, 'hint' | 'usualCauses'>,
  advice: readonly string[] = [],
): ExplainedHint {
  const { run } = explanation;
  const linesOf = (...lines: (string | false | undefined)[]) => [...lines, ...advice].filter(Boolean).join('\n');
  const wrong = mistakeIn(explanation);
  if (wrong === undefined) return plainHint(linesOf(hint));
  const step = shownLine(sentenceOf(run, wrong), SEEN_CHARS_MAX);
  const worded = (text: string) =>
    run.record.hasGoNames ? withGoNames(inLanguage(text, 'Go')) : inLanguage(text, 'TypeScript');
  const rule = wrong.rule && worded(RULES[wrong.rule]);
  const namesStep = rule !== undefined || wrong.certainty !== 'seen' || !(hint || usualCauses);
  const rest = [namesStep ? rule : hint, wrong.isOfRaft && hasService(run) && BELOW_SERVICE];
  return {
    text: linesOf(namesStep && `at ${showNumber(run.step(wrong.event)?.atMs ?? 0)} ms, ${step}`, ...rest),
    besideStep: linesOf(...rest),
    namesStep,
    ...(rule && { mistake: { step, rule: linesOf(rule) } }),
  };
}

/** The step that is proved wrong. */
export function mistakeIn({ keyEvents, question }: Explanation): KeyEvent | undefined {
  if (question === undefined || question.stuck !== undefined || question.cause === 'ignored-value') return undefined;
  const found = keyEvents.find(({ role }) => role === 'mistake');
  // A failure with a place of its own knows more than its checker's steps, unless a process has ended over a broken rule.
  const hasEnded = question.kind === 'crash' || (question.kind === 'hang' && !question.cause && !question.holds);
  return hasOwnPlace(question) && (!hasEnded || found?.rule === undefined) ? undefined : found;
}
