import type { ClassOptions } from '../grade/grade-with-progress.ts';

/** The options as commander delivers them. */
export interface RegradeOptions extends ClassOptions {
  out?: string;
  recount?: boolean;
  latePolicy?: 'run' | 'config';
  assignment?: string;
  only?: string;
  students?: string;
  where?: string;
}
