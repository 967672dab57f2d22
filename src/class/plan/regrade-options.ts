import type { ClassOptions } from './grade-options.ts';

/** The options as commander delivers them. */
export interface RegradeOptions extends ClassOptions {
  out?: string;
  /** True if `config` was found by `withStaffConfig`, and not named by the user. */
  isConfigFound?: boolean;
  /** True if the nearest config may be a student's, and the stored spec can do without it. */
  ignoresConfig?: boolean;
  recount?: boolean;
  latePolicy?: 'run' | 'config';
  assignment?: string;
  only?: string;
  students?: string;
  where?: string;
}
