import type { ConfigOptions } from '../../round/plan/options.ts';
import type { GradeSpec } from '../record/grade-spec.ts';

/** Options of the commands that run a class, as commander delivers them. */
export interface ClassOptions extends ConfigOptions {
  secretFile?: string;
  solution?: string;
  jobs?: string;
  strictIsolation?: boolean;
  allowWeakerSandbox?: boolean;
  redis?: string;
  reporter: string;
}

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

export function hostOf({ strictIsolation }: ClassOptions): GradeSpec['host'] {
  return strictIsolation ? 'process-per-node' : 'process';
}
