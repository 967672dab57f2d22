import type { Question, RuleOff } from './question.ts';

/** What one run says to a question. The terminal, the pages and the slides all show this value. */
export interface Answer {
  /** What was seen, in a few words. */
  seen: string;
  isRuleOff: boolean;
  /** The rule with its source, whether the run has it or not. */
  rule: string;
  /** What the system does instead, if the rule is off. */
  bug: string | undefined;
  /** The arguments of `labs lecture` that tell this run. */
  args: string;
}

/** A “what if” is answered by the run without the rule, and any other question by the run with it. */
export function isAnsweredWithoutRule({ whatIf }: Question): boolean {
  return whatIf === true;
}

/** A question, with what switches its rule off. */
export interface Asked {
  /** `10/head-answers` */
  name: string;
  question: Question;
  ruleOff: RuleOff;
}

export function answerOf({ name, question, ruleOff }: Asked, seen: string, isRuleOff: boolean): Answer {
  // The command alone tells only the outcome of a “what if” with its rule.
  const otherRun = isRuleOff ? '--without-rule' : '--ask';
  const args = isRuleOff === isAnsweredWithoutRule(question) ? name : `${name} ${otherRun}`;
  return { seen, isRuleOff, rule: ruleOff.rule, bug: isRuleOff ? ruleOff.bug : undefined, args };
}
