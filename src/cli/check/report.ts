import type { CheckedFile } from '../../checker/files/check-subject.ts';
import type { OpenedFile } from '../../checker/files/history-file.ts';

/** The options as commander delivers them: text, or a boolean for a flag. */
export interface CheckFileOptions {
  model?: string;
  initial?: string;
  totalAmount?: string;
  allowNegativeBalances?: boolean;
  list?: boolean;
  format?: string;
  reporter: string;
  html?: string;
  maxSteps?: string;
  maxMemory?: string;
}

/** The result of a check as plain data. A check that runs out of memory knows neither format, model nor operations. */
export interface Report extends Omit<CheckedFile, 'draw' | 'operations'>, Pick<OpenedFile, 'name'> {
  format?: OpenedFile['format'];
  model?: string;
  operations?: number;
}
