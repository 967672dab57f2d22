import type { HintLevel } from '../../failures/explain/hint-for.ts';
import type { LoadOptions } from '../../runner/submission/submission.ts';
import type { MachineName } from '../../testkit/lab-test/original.ts';
import type { Presets } from '../../testkit/lab-test/policy.ts';

/** The options that decide the course and its settings, as commander delivers them. */
export interface ConfigOptions extends Presets {
  config?: string;
  course?: string;
  handout?: string;
  studentFiles?: string[];
  machine?: MachineName;
  realClock?: boolean;
}

export interface HostOptions {
  host?: 'vm' | 'process';
  strictIsolation?: boolean;
}

/** Says whose scenarios a command has before it. A file belongs to a folder if it, or the config that names it, lies there. */
export interface ScenarioOrigins {
  /** The folders of submissions, whose scenarios never count, and are not loaded. */
  submissions: readonly string[];
  /** The folders of the code under test, to which its own scenarios are confined. Absent if loading needs no sandbox. */
  own?: readonly string[];
  /** Present if a named config says where the code is. It may then be a student's, whose scenarios can import only from these folders. */
  aroundConfig?: readonly string[];
  /** True if the code runs in the sandbox, and the command line leaves it to a config to name the code's folder. */
  isCodeFromConfig?: boolean;
  /** How a file of the code's own is reported if it is missing or does not load; absent: as an error. */
  reportsBroken?: 'in-summary' | 'as-warning';
  /** True if the code's own scenarios have to pass only where they are named. */
  isOwnOptional?: boolean;
  /** Present if the command tests one submission, in this folder or the config's; false if it runs no test. */
  tested?: { folder: string | undefined } | false;
}

/** The options that decide which code runs, as commander delivers them. */
export interface CodeOptions extends ConfigOptions, HostOptions {
  /** True in an autograder, which finds and builds the code as `labs grade` does. */
  findCode?: boolean;
  /** The folder in which the config, the code and scenarios are looked for; absent: the working directory. */
  cwd?: string;
  submission?: string;
  with?: string[];
  /** Version of Go with which the run was seen, if it was. */
  go?: string | undefined;
  /** The digest of the handout's test or the scenario with which the run was seen. */
  tester?: string;
  /** Absent: the other options decide. False if the command needs no scenarios. */
  scenarios?: ScenarioOrigins | false;
  /** False with `--no-originals`. */
  originals?: boolean;
  /** Does the command look at the statements and variables of runs? */
  looks?: boolean;
  /** False with `--no-cache`. */
  cache?: boolean;
  askWorker?: LoadOptions['askWorker'];
  snapshot?: LoadOptions['snapshot'];
  signal?: LoadOptions['signal'];
  probed?: LoadOptions['probed'];
}

/** The options for reports, as commander delivers them. */
export interface ReportOptions {
  /** Format of the report on standard output. */
  reporter: string;
  /** A file for the same report. */
  output?: string;
  /** Further reports, as `FORMAT=FILE`. */
  report?: string[];
  /** File with the grading system's facts about the submission. */
  metadata?: string;
}

export interface LogOptions {
  verbose?: boolean;
  server?: string;
  from?: string;
  to?: string;
  fold?: boolean;
}

/** The options as commander delivers them: text, or a boolean for a flag. */
export interface TestOptions extends CodeOptions, Partial<ReportOptions>, LogOptions {
  inspect?: string | true;
  /** A regular expression for names of tests, as `go test -run` takes it. */
  run?: string;
  test?: string;
  seed?: string;
  seeds?: string;
  /** True to add the search, and in Go the runs with holds. */
  search?: boolean;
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
  /** Of `labs ci`: the assignment whose parts are required. */
  assignment?: string;
}

export function wantsSandbox({ host, strictIsolation = false }: HostOptions): boolean {
  return host === 'process' || strictIsolation;
}

export type PlanCommand = 'test' | 'replay' | 'ci' | 'ui' | 'list';
