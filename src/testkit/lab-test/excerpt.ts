import type { ReportedCause } from './cause-schema.ts';

/**
 * A piece of a function, with what a run has shown there. It leaves out only blank lines, comments and prints. It is `proved` only if
 * one of its subjects is.
 */
export type Excerpt = Omit<ReportedCause['excerpts'][number], 'isGuess'>;

/** Its text lacks the indentation that all lines of the excerpt share. The most telling value comes first. */
export type ExcerptLine = Excerpt['lines'][number];

/** The value of an expression at the moment at which its line ran, and the one that an assignment has replaced. `isOld`: the line goes on to change it. */
export type ExpressionValue = Required<ExcerptLine>['values'][number];

/** `term = 3`, `term > 2 is true`, `term was 3`, or `term changes from 3 to 4`. */
export function describeValue({ expression, value, isAssigned, before, isOld }: ExpressionValue): string {
  if (isOld) return `${expression} was ${value}`;
  if (isAssigned) return `${expression} ${before === undefined ? 'becomes' : `changes from ${before} to`} ${value}`;
  const isTest = / [=!<>]/.test(expression) || (expression.endsWith(')') && /^(true|false)$/.test(value));
  return `${expression} ${isTest || /^(truthy$|falsy$|at )/.test(value) ? 'is' : '='} ${value}`;
}

/** Only lines that have run have values to read. */
export function hasRunLines(excerpts: readonly Excerpt[]): boolean {
  return excerpts.some(({ lines }) => lines.some(({ hasRun }) => hasRun));
}
