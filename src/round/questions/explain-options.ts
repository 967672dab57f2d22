import type { CodeOptions, LogOptions } from '../plan/options.ts';

/** The questions about the student's own code in a run. */
export interface Questions {
  at?: string;
  var?: string;
  line?: string;
  /** True without any words. */
  rpc?: string | true;
  print?: readonly string[];
}

/** The options of `labs explain`, as commander delivers them. */
export interface ExplainOptions extends CodeOptions, Questions, LogOptions {
  /** Lines that `labs demo` prints around the explanation, and that must stay on the screen. */
  head?: readonly string[];
  cachedResults?: boolean;
  background?: boolean;
  all?: boolean;
  json?: boolean;
  html?: string;
  lines?: string;
  coverage?: boolean;
  lcov?: string;
  coverprofile?: string;
  jobs?: string;
}

export function hasQuestion({ at, var: name, line, rpc, print }: Questions): boolean {
  return (at ?? name ?? line ?? rpc ?? print) !== undefined;
}
