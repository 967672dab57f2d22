import type { HintLevel } from '../../failures/explain/hint-for.ts';
import type { CodeOptions } from '../code-options.ts';
import type { LogOptions } from '../log/log-options.ts';
import type { ReportOptions } from '../reports.ts';

/** The options as commander delivers them: text, or a boolean for a flag. */
export interface TestOptions extends CodeOptions, ReportOptions, LogOptions {
  inspect?: string | true;
  /** A regular expression for names of tests, as `go test -run` takes it. */
  run?: string;
  test?: string;
  seed?: string;
  seeds?: string;
  jobs?: string;
  allowWeakerSandbox?: boolean;
  bail?: boolean;
  /** True unless `--no-cached-results` and `--no-background` are given; only `labs test` and `labs explain` have them. */
  cachedResults?: boolean;
  background?: boolean;
  watch?: boolean;
  checkDeterminism?: boolean;
  /** Folder for the pages of runs that failed. */
  html?: string;
  hints?: HintLevel;
  /** True for `labs replay`, which runs just what it is given. */
  isReplay?: boolean;
}
