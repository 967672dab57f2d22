import { availableParallelism } from 'node:os';
import type { LogView } from '../../report/log/log-view.ts';
import { allowsCache, allowsReuse, type CacheOptions } from './allows-cache.ts';
import { logViewOf } from './log-view-of.ts';
import type { CodeOptions, PlanCommand, TestOptions } from './options.ts';
import { parseJobs } from './parse-count.ts';
import { type PlannedReports, planReports, type Style, styleOf } from './plan-reports.ts';
import { type CommandRules, rulesFor } from './schedule-rules.ts';
import { type Seeds, seedsFor } from './seeds.ts';
import type { Workspace } from './workspace.ts';

/** What the options and the config of a command mean together. */
export interface Settings {
  readonly command: PlanCommand;
  /** How the code was chosen. Builds follow it, and replay lines repeat it. */
  readonly code: CodeOptions;
  readonly seeds: Seeds;
  /** True if the runs that cost no points are wanted, too: the search, and in Go the runs with holds. */
  readonly searches: boolean;
  /** True if `--search` was typed. */
  readonly asksForSearch: boolean;
  readonly rules: CommandRules;
  readonly jobs: number;
  readonly reuse: ReuseSettings;
  readonly allowsWeakerSandbox: boolean;
  /** The address at which the command waits for a debugger. */
  readonly inspect: string | undefined;
  readonly checksDeterminism: boolean;
  readonly reports: PlannedReports;
  /** Undefined if standard output is for a program. */
  readonly style: Style | undefined;
  /** True if the report has the details of only one error. */
  readonly isBrief: boolean;
  readonly watches: boolean;
  /** Present if the runs' logs are printed. */
  readonly log: LogView | undefined;
  /** The folder for the pages of failed runs. */
  readonly pagesFolder: string | undefined;
}

/** Which work of earlier commands may be used. */
export interface ReuseSettings {
  readonly results: boolean;
  readonly explanations: boolean;
  readonly workers: boolean;
}

/** The other formats are for graders and for CI. */
const OWN_FORMATS = ['text', 'list', 'json'];
const INSPECTOR_PORT = '9229';

/** @throws LabsError for an option with a wrong value. */
export function settingsFor(command: PlanCommand, options: TestOptions, workspace: Workspace): Settings {
  const { verbose = false, checkDeterminism = false, inspect, html, bail, search, ...code } = options;
  const reports = planReports(options);
  const isReplay = command === 'replay';
  const isSingle = isReplay || verbose || inspect !== undefined;
  const asked = styleOf(reports.reporter.name);
  // The list has all details, and its rows divide what the servers print.
  const style = asked && (verbose || inspect !== undefined || checkDeterminism) ? 'list' : asked;
  const isOnlyForPeople =
    style !== undefined && !isReplay && !checkDeterminism && reports.files.length === 0 && html === undefined;
  const formats = [reports.reporter, ...reports.files.map(({ format }) => format)];
  const isPlain = !isReplay && command !== 'ci' && formats.every(({ name }) => OWN_FORMATS.includes(name));
  const seeds = seedsFor(options, workspace.config, isSingle);
  const { suite, strict } = workspace.config;
  const hasMoreSeeds = command === 'test' && options.seeds !== undefined;
  // An autograder counts as `labs grade` does.
  const isRequested = command === 'ui' || hasMoreSeeds || (strict === true && !options.findCode);
  return {
    command,
    code: { ...code, looks: command === 'ci' || command === 'ui' || html !== undefined || verbose },
    seeds,
    searches: suite !== 'course' && !isSingle && (search ?? (isRequested && seeds.count !== 1)),
    asksForSearch: search === true,
    rules: rulesFor({ command, seeds, search, bail, isOnlyForPeople, keepsOrder: isReplay || verbose }, workspace),
    jobs: command === 'ui' && options.jobs === undefined ? jobsBesideEditor(workspace) : parseJobs(options.jobs),
    reuse: { ...reuseFor(options), ...(!isPlain && { results: false, workers: false }) },
    allowsWeakerSandbox: options.allowWeakerSandbox === true,
    inspect: inspect === true ? INSPECTOR_PORT : inspect,
    checksDeterminism: checkDeterminism,
    reports,
    style,
    watches: options.watch === true,
    isBrief: style === 'text' && isOnlyForPeople,
    log: verbose ? logViewOf(options) : undefined,
    pagesFolder: html,
  };
}

export function reuseFor(options: CacheOptions & { background?: boolean }): ReuseSettings {
  const usesCache = allowsCache(options);
  return { results: usesCache, explanations: usesCache, workers: options.background === true && allowsReuse() };
}

/** The page stays open all day. A worker process takes about 150 MB, and twice as much with servers in Go. */
function jobsBesideEditor({ submission }: Workspace): number {
  return submission.goVersion === undefined ? Math.min(2, availableParallelism()) : 1;
}

/** Whoever reads what servers print, or debugs, looks at one run. */
export function showsOneRun({ log, inspect }: Settings): boolean {
  return (log ?? inspect) !== undefined;
}
