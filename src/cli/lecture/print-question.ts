import chalk from 'chalk';
import type { Question, RuleOff } from '../../lectures/question.ts';

/** A question that is ready to be told. */
export interface Telling {
  name: string;
  question: Question;
  ruleOff: RuleOff;
  /** Plays one of the two runs, and returns what was seen. */
  play(isRuleOff: boolean): Promise<string>;
}

export function printQuestion(name: string, { question, figure = [] }: Question): void {
  console.log([`${chalk.bold(name)}  ${question}`, ...figure].join('\n    '));
}

/**
 * Plays a run, and prints its outcome with the reason.
 *
 * @param isSecond the run does not answer the question, but follows the one that does.
 * @returns false if the outcome is not the one that was expected.
 */
export async function printRun(
  { question, ruleOff: { rule, bug }, play }: Telling,
  isRuleOff: boolean,
  isSecond: boolean,
): Promise<boolean> {
  const seen = await play(isRuleOff);
  const lead = isSecond ? `${isRuleOff ? 'without' : 'with'} that rule: ` : '';
  console.log(`  ${lead}${chalk.bold(isRuleOff ? chalk.red(seen) : chalk.green(seen))}`);
  if (!isSecond) console.log(chalk.dim(isRuleOff ? `  rule switched off: ${rule}` : `  because ${rule}`));
  if (isRuleOff) console.log(chalk.dim(`  now: ${bug}`));
  const expected = isRuleOff ? question.anomaly : question.answer;
  if (seen !== expected) console.log(chalk.red(`  expected: ${expected}`));
  return seen === expected;
}
