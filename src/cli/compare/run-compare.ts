import { resolve } from 'node:path';
import chalk from 'chalk';
import { EXIT, LabsError } from '../../base/errors.ts';
import { printNotes } from '../../base/print-notes.ts';
import { findReference } from '../../base/reference-path.ts';
import { leaveOut } from '../../lectures/compare/bundle-system.ts';
import { chooseSystems, find, findConditions, roleWarnings } from '../../lectures/compare/compare-choice.ts';
import {
  type ComparisonOptions,
  nothingToCompare,
  readySystems,
  runOnSeeds,
  solvedSystems,
} from '../../lectures/compare/compare-systems.ts';
import type { ComparedSystem } from '../../lectures/compare/comparison.ts';
import { ALL_FAULTS, FAULT_PLANS, plansFor } from '../../lectures/compare/fault-plans.ts';
import { planOf, type RunPlan } from '../../lectures/compare/run-plan.ts';
import { canSweep, type SweepId, sweepSystem } from '../../lectures/compare/sweep.ts';
import type { System } from '../../lectures/compare/system.ts';
import { loadSystemBugs, type SystemBug } from '../../lectures/compare/system-bug.ts';
import { SYSTEMS } from '../../lectures/compare/systems/registry.ts';
import { TOPOLOGIES } from '../../lectures/compare/topology.ts';
import { WORKLOADS } from '../../lectures/compare/workloads/registry.ts';
import { openConfig } from '../../round/plan/open-config.ts';
import { parseCount } from '../../round/plan/parse-count.ts';
import { loadLabBugs } from '../../round/selfcheck/planted-bug.ts';
import { parseSeed } from '../../runner/execution/token.ts';
import { printError } from '../print-error.ts';
import { printPaged } from '../print-paged.ts';
import { turnBusy } from '../spinner.ts';
import { CompareReport } from './compare-report.ts';
import { runPapers } from './run-papers.ts';

/** The options as commander delivers them. */
export interface CompareOptions {
  workload: string;
  topology?: string;
  faults: string;
  role?: string;
  seed: string;
  seeds: string;
  clients?: string;
  requests?: string;
  rate?: string;
  sweep?: SweepId;
  papers?: true;
  plant?: string;
  submission?: string;
  config?: string;
  list?: boolean;
  reporter: string;
  html?: string;
}

interface Defaults {
  topology: string;
  clients: string;
  /** Absent for the workload's own number. */
  requests?: string;
}

const COMPARISON: Defaults = { topology: 'three-regions', clients: '48' };
/**
 * Defaults of the two sweeps. There are many clients, so that the systems reach their limits before the clients do, and
 * short runs, because there are many.
 */
const SWEEPS: Readonly<Record<SweepId, Defaults>> = {
  load: { topology: 'three-regions', clients: '240', requests: '1000' },
  // With short distances, the capacity of a server decides.
  nodes: { topology: 'datacenter', clients: '48', requests: '2000' },
};

/** The systems that stand beside the user's own service. */
const BASELINES = ['farm', 'spanner', 'cops', 'bitcoin'];

/** Runs `labs compare` and returns the exit code. */
export async function runCompare(words: readonly string[], options: CompareOptions): Promise<number> {
  if (options.list) return list();
  const names = words.join() === 'all' ? [] : words;
  const config = openConfig({ path: options.config, runsNoTest: true });
  const folder = options.submission === undefined ? config.submissionFolder : resolve(options.submission);
  const submission = { folder, config };
  if (options.plant !== undefined) return showPlantedBug(options.plant, names, submission, options);
  if (options.papers) return runPapers(names, submission, options);
  const plan = parsePlan(options);
  const seeds = parseCount('--seeds', options.seeds, 10_000);
  const able = chooseSystems(names, plan.workload);
  // A script gets all systems, as it always has.
  const own = words.length === 0 && options.reporter === 'text' ? await solvedSystems(able, submission) : [];
  const systems =
    own.length > 0
      ? [...own, ...able.filter(({ id }) => BASELINES.includes(id))]
      : await readySystems(able, submission, {
          areSystemsNamed: names.length > 0,
          isFolderNamed: options.submission !== undefined,
        });
  printNotes('warning', roleWarnings(systems, plan));
  const running = { submission, seeds, exitsOnLoop: true, onProgress: turnBusy };
  return options.sweep === undefined
    ? compare(systems, { ...plan, isProbed: true }, running, { ...options, isOverview: own.length > 0 })
    : sweep(systems, options.sweep, plan, running, options);
}

async function compare(
  systems: readonly System[],
  plan: RunPlan,
  running: ComparisonOptions & { seeds: number },
  { reporter, html, rate, isOverview }: CompareOptions & { isOverview: boolean },
): Promise<number> {
  const report = new CompareReport({
    ...{ plan, seeds: running.seeds, reporter, html },
    isUsualLoad: rate === undefined,
    isBrief: isOverview && rate === undefined && plan.faults.inject === undefined,
  });
  let exitCode: number | undefined;
  for (const [place, system] of systems.entries()) {
    const plans = plansFor(system, plan.faults);
    try {
      for (const faults of plans) {
        const progress = `${place + 1} of ${systems.length}`;
        const result = await runOnSeeds(system, { ...plan, faults }, { ...running, progress });
        report.add(plans.length === 1 ? result : { ...result, id: `${system.id} under ${faults.id}` });
      }
    } catch (error) {
      if (systems.length === 1) throw error;
      // An unfinished lab must not hide the other rows.
      if (error instanceof LabsError && error.exitCode === EXIT.failed) exitCode = printError(error);
      else leaveOut(error);
    }
  }
  if (report.isEmpty && exitCode === undefined) throw nothingToCompare();
  const ofReport = report.end();
  return exitCode ?? ofReport;
}

async function sweep(
  systems: readonly System[],
  id: SweepId,
  plan: RunPlan,
  running: ComparisonOptions & { seeds: number },
  { reporter, html }: CompareOptions,
): Promise<number> {
  const idsOf = (some: readonly System[]): string => some.map((system) => system.id).join(', ');
  const fixed = systems.filter((system) => !canSweep(system, id));
  const lack = `--sweep ${id} cannot change the size of ${idsOf(fixed)}`;
  if (fixed.length === systems.length) {
    throw new LabsError('bad-option', lack, {
      hint: `name one of ${idsOf(SYSTEMS.filter((system) => canSweep(system, id)))}, or use --sweep load`,
    });
  }
  if (fixed.length > 0) printNotes('note', [lack]);
  const report = new CompareReport({ plan, seeds: running.seeds, sweep: id, reporter, html });
  for (const system of systems.filter((each) => canSweep(each, id))) {
    const swept = await sweepSystem(system, id, plan, (at) => runOnSeeds(system, at, running)).catch(leaveOut);
    if (swept) report.addSwept(swept);
  }
  if (report.isEmpty) throw nothingToCompare();
  return report.end();
}

async function showPlantedBug(
  id: string,
  names: readonly string[],
  submission: ComparisonOptions['submission'],
  { reporter, html }: CompareOptions,
): Promise<number> {
  const bug = await findSystemBug(id, names);
  const { seed, result } = await runPlantedBug(bug, submission);
  const subject = `${bug.id} ${bug.name}: ${bug.bug}`;
  const report = new CompareReport({ plan: { ...planOfBug(bug), seed }, seeds: 1, subject, reporter, html });
  report.add(result);
  return report.end();
}

function parsePlan(options: CompareOptions): RunPlan {
  const defaults = options.sweep === undefined ? COMPARISON : SWEEPS[options.sweep];
  const { topology = defaults.topology, clients = defaults.clients } = options;
  const conditions = findConditions({ ...options, topology });
  const { requests = defaults.requests ?? String(conditions.workload.usualRequests) } = options;
  if (options.sweep !== undefined && conditions.faults.inject !== undefined) {
    throw new LabsError('bad-option', `--sweep cannot be combined with --faults ${conditions.faults.id}`, {
      hint: 'leave out --faults: a sweep measures systems without faults',
    });
  }
  if (options.sweep !== undefined && options.rate !== undefined) {
    throw new LabsError('bad-option', `--sweep cannot be combined with --rate ${options.rate}`, {
      hint: 'leave out --rate: a sweep chooses the rate of requests itself',
    });
  }
  return planOf({
    ...conditions,
    ...(options.role !== undefined && { role: options.role }),
    seed: parseSeed(options.seed),
    clients: parseCount('--clients', clients, 1_000),
    requests: parseCount('--requests', requests, 1_000_000),
    ratePerS: parseRate(options),
  });
}

function parseRate({ rate, sweep }: CompareOptions): number | 'max' | undefined {
  if (sweep === 'nodes' || rate === 'max') return 'max';
  return rate === undefined ? undefined : parseCount('--rate', rate, 10_000_000);
}

async function list(): Promise<number> {
  const lines: string[] = [];
  const add = (what: string, all: readonly { id: string; title: string }[]) =>
    lines.push(chalk.bold(what), ...all.map(({ id, title }) => `  ${id.padEnd(18)} ${title}`), '');
  add('systems', SYSTEMS);
  add(
    'settings of systems, with their default values',
    SYSTEMS.flatMap(({ id, settings = {} }) => {
      const values = Object.entries(settings).map((setting) => setting.join('='));
      return values.length === 0 ? [] : [{ id, title: `${id}:${values.join(',')}` }];
    }),
  );
  add('workloads', WORKLOADS);
  add('topologies', TOPOLOGIES);
  add('faults, each during a part of the run', [...FAULT_PLANS, ALL_FAULTS]);
  const bugs = await loadSystemBugs();
  add(
    'planted bugs, for --plant',
    bugs.map(({ id, system, bug }) => ({ id, title: `${system}: ${bug}` })),
  );
  printPaged(lines.join('\n'));
  return EXIT.passed;
}

/**
 * Finds the planted bug of a system by its id.
 *
 * @throws LabsError for an unknown id, or when systems are named as well.
 */
async function findSystemBug(id: string, systems: readonly string[]): Promise<SystemBug> {
  const labBugs = findReference('planted-bugs', 'labs', 'index.ts') === undefined ? [] : await loadLabBugs();
  const ofLab = labBugs.find((bug) => bug.id.toLowerCase() === id.toLowerCase());
  if (ofLab !== undefined) {
    throw new LabsError(
      'unknown-name',
      `${ofLab.id} is a bug planted in a lab solution, but labs compare runs only the systems of the lectures`,
      {
        hint: `labs selfcheck ${ofLab.id} shows which tests of part ${ofLab.part} catch that bug`,
      },
    );
  }
  const bug = find('planted bug', id, await loadSystemBugs());
  if (systems.length === 0) return bug;
  throw new LabsError('bad-option', `--plant ${bug.id} runs ${bug.system} alone, not ${systems.join(', ')}`, {
    hint: `leave out the systems: labs compare --plant ${bug.id}`,
  });
}

export function planOfBug({ shownBy }: SystemBug): RunPlan {
  const { firstSeed: seed = 1, clients = 9, requests = 1_000, ratePerS, role, ...names } = shownBy;
  const conditions = findConditions(names);
  const loop = conditions.faults.inject === undefined ? 'max' : undefined;
  return planOf({
    ...conditions,
    ...{ seed, clients, requests, ratePerS: ratePerS ?? loop },
    ...(role !== undefined && { role }),
  });
}

/** Runs the system with the bug on one seed after the other, until its promise is broken or no seed is left. */
export async function runPlantedBug(
  bug: SystemBug,
  submission: ComparisonOptions['submission'],
): Promise<{ seed: number; result: ComparedSystem }> {
  const plan = planOfBug(bug);
  const system = find('system', bug.system, SYSTEMS);
  for (let seed = plan.seed; ; seed++) {
    const result = await runOnSeeds(
      system,
      { ...plan, seed },
      { submission, patches: bug.patches, onProgress: turnBusy },
    );
    if (result.verdict === 'illegal' || seed === plan.seed + bug.shownBy.seeds - 1) return { seed, result };
  }
}
