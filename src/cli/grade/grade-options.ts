import type { ClassOptions } from './grade-with-progress.ts';

/** The options as commander delivers them. */
export interface GradeOptions extends ClassOptions {
  out: string;
  assignment?: string;
  keepPolicy?: boolean;
  fresh?: boolean;
  parts?: string;
  roster?: string[];
  extensions?: string[];
  adjustments?: string[];
  forget?: string;
  keepTime?: string;
  anonymous?: boolean;
  shard?: string;
  timings?: string;
}
