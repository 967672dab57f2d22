import type { Certainty } from './certainty.ts';

/** The value of an expression at the moment at which its line ran. */
export interface ExpressionValue {
  expression: string;
  value: string;
  /** Present if the line has given the expression this value. */
  isAssigned?: true;
  /** The value that the assignment has replaced. */
  before?: string;
}

/** `term = 3`, `term > 2 is true`, or `term changes from 3 to 4`. */
export function describeValue({ expression, value, isAssigned, before }: ExpressionValue): string {
  if (isAssigned) return `${expression} ${before === undefined ? 'becomes' : `changes from ${before} to`} ${value}`;
  const isTest = / [=!<>]/.test(expression) || (expression.endsWith(')') && /^(true|false)$/.test(value));
  return `${expression} ${isTest || /^(truthy$|falsy$|at )/.test(value) ? 'is' : '='} ${value}`;
}

export interface ExcerptLine {
  line: number;
  /** Without the indentation that all lines of the excerpt share. */
  text: string;
  /** Present if the excerpt is about this line. The others surround it. */
  isSubject?: true;
  /** Present if the line continues a statement that is shown whole or not at all. */
  continues?: true;
  /** Present if the line ran in the same call as the subject. */
  hasRun?: true;
  /** The outcome of a condition, or what happened at the line. */
  note?: string;
  /** The most telling one comes first. */
  values?: ExpressionValue[];
}

/** A piece of a function, with what a run has shown there. It leaves out only blank lines, comments and prints. */
export interface Excerpt {
  /** A sentence that introduces the lines. */
  lead?: string;
  /** Relative to the working directory, or absolute if it lies outside. */
  file: string;
  /** The main one of its subjects. */
  line: number;
  function?: string;
  lines: ExcerptLine[];
  /** The circumstances, such as the message after which the lines ran. */
  context?: string;
  /** Present if these lines are in conflict with an earlier excerpt. */
  isOtherSide?: true;
  /** It is `proved` only if one of its subjects is. */
  certainty: Certainty;
}

/** Only lines that have run have values to read. */
export function hasRunLines(excerpts: readonly Excerpt[]): boolean {
  return excerpts.some(({ lines }) => lines.some(({ hasRun }) => hasRun));
}
