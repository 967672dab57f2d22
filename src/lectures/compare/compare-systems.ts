import { Worker } from 'node:worker_threads';
import { known } from '../../base/assert.ts';
import { EXIT, LabsError } from '../../base/errors.ts';
import { packagePath } from '../../base/package-path.ts';
import { shownPath } from '../../base/paths.ts';
import { printNotes } from '../../base/print-notes.ts';
import { hasSolutions } from '../../base/reference-path.ts';
import type { Bundle } from '../../harness/nodes/bundle.ts';
import type { Host } from '../../harness/nodes/host.ts';
import { NodeError } from '../../harness/nodes/sim-node.ts';
import { BudgetExceeded } from '../../harness/simulation/budget.ts';
import { findSubmission } from '../../languages/find-submission.ts';
import { hostFor } from '../../languages/hosts.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import { readBundle } from '../../runner/submission/read-bundle.ts';
import type { SourcePatch } from '../../runner/submission/source-patch.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import { availabilityOf, relativeTo } from './availability.ts';
import { bundleSystem } from './bundle-system.ts';
import { WrongReply } from './clerk-system.ts';
import { type ComparedSystem, compareSystem, withVerdictOf } from './comparison.ts';
import { isOutage } from './fault-plan.ts';
import { overSeeds } from './over-seeds.ts';
import { burstPlanOf, type RunPlan } from './run-plan.ts';
import { runRecovery, runSystem } from './run-system.ts';
import type { System } from './system.ts';
import type { LoopWatch } from './watchdog-main.ts';

/** CPU time for one event of a reference system. */
const STEP_CPU_MS = 10_000;
/** A submission gets this many times its limit in tests: a comparison has more nodes, and more garbage to collect. */
const STEP_CPU_FACTOR = 3;
const EVENTS_PER_TURN = 500;

export interface ComparisonOptions {
  /** The submission that provides some of the systems. */
  submission: { folder: string; config: LoadedConfig };
  /** Number of seeds, beginning with the plan's own; 1 by default. */
  seeds?: number;
  /** Changes to the source of the systems, used for planted bugs. */
  patches?: readonly SourcePatch[];
  /** End the whole process when a system is in an endless loop. */
  exitsOnLoop?: boolean;
  /** The place of this system among all, for the spinner: `2 of 5`. */
  progress?: string;
  /** Hears every few events what is running. No timer fires during a run. */
  onProgress?(text: string): void;
}

/** Runs a system under a plan on each seed, one after the other. */
export async function runOnSeeds(
  system: System,
  plan: RunPlan,
  { submission, seeds = 1, patches = [], exitsOnLoop = false, progress, onProgress }: ComparisonOptions,
): Promise<ComparedSystem> {
  const bundle = await bundleOf(system, submission, patches);
  const runs: { seed: number; result: ComparedSystem }[] = [];
  for (let seed = plan.seed; seed < plan.seed + seeds; seed++) {
    const facts = [system.id, progress, seeds > 1 && `seed ${seed}`].filter(Boolean).join(', ');
    const play: Play = async (runner, played) => {
      const host = hostFor(bundle);
      let events = 0;
      const start = (onEvent?: () => void) =>
        runner(system, { ...played, seed }, host, () => {
          onEvent?.();
          if (events++ % EVENTS_PER_TURN === 0) onProgress?.(`running the systems: ${facts}`);
        });
      try {
        return await (exitsOnLoop ? watchForLoops(system, seed, submission.config, start) : start());
      } catch (error) {
        return explain(error, system, seed);
      } finally {
        host.close();
      }
    };
    runs.push({ seed, result: await rowOf(system, plan, play) });
  }
  return overSeeds(runs);
}

/** Makes one run on a fresh host. */
type Play = <T>(
  runner: (system: System, plan: RunPlan, host: Host, onEvent: () => void) => Promise<T>,
  plan: RunPlan,
) => Promise<T>;

/** Under a fault, a probed plan takes up to four runs: two for the figures, one for the recovery, and one to look for bugs. */
async function rowOf(system: System, plan: RunPlan, play: Play): Promise<ComparedSystem> {
  const measuring = plan.isProbed ? { ...plan, isSteady: true } : plan;
  const run = await play(runSystem, measuring);
  if (run.faultPeriodMs === null || run.spinning !== null) return compareSystem(system, plan, run);
  const hasRecovery = plan.isProbed && isOutage(plan.faults);
  const steady = compareSystem(system, plan, run, hasRecovery ? await play(runRecovery, plan) : null);
  if (steady.availability !== null && steady.availability < 1) {
    // The fault keeps its times, and does nothing.
    const unharmed = await play(runSystem, { ...measuring, faults: { ...plan.faults, inject: () => () => {} } });
    steady.availability = relativeTo(steady.availability, availabilityOf(unharmed, plan).availability);
  }
  if (!plan.isProbed || steady.verdict === 'illegal') return steady;
  return withVerdictOf(steady, compareSystem(system, plan, await play(runSystem, burstPlanOf(plan))));
}

function explain(error: unknown, system: System, seed: number): never {
  const ended = (code: string, subject: string, { message }: Error) =>
    new LabsError(code, `${subject} at seed ${seed}: ${message}`, { hint: hintFor(system), exitCode: EXIT.failed });
  if (error instanceof BudgetExceeded) throw ended('stuck', `${system.id} was stopped`, error);
  if (error instanceof WrongReply) throw ended('wrong-reply', system.id, error);
  throw error instanceof NodeError ? ended('crashed', `${system.id}: ${error.node.spec.name} crashed`, error) : error;
}

/**
 * Ends the command when an event of `run` never returns. Comparisons run in the command's own thread, so only another
 * thread can notice that.
 */
async function watchForLoops<T>(
  system: System,
  seed: number,
  { limits }: LoadedConfig,
  run: (onProgress: () => void) => Promise<T>,
): Promise<T> {
  const stepCpuMs = 'module' in system.programs ? STEP_CPU_MS : STEP_CPU_FACTOR * limits.stepCpuMs;
  const reason = `one step has taken ${stepCpuMs / 1_000} s of CPU time, as in an endless loop`;
  const message = `error: ${system.id} was stopped at seed ${seed}: ${reason}\nhint:  ${hintFor(system)}\n`;
  const progress = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const script = packagePath('dist', 'program', 'watchdog-main.cjs');
  const thread = new Worker(script, { workerData: { progress, stepCpuMs, message } satisfies LoopWatch, execArgv: [] });
  return run(() => void Atomics.add(progress, 0, 1)).finally(() => thread.terminate());
}

function hintFor({ programs }: System): string {
  return 'module' in programs
    ? `the error is in reference/systems/${programs.module}, not in your submission`
    : 'a system that crashes or hangs cannot be compared; `labs test` shows where the error comes from';
}

async function bundleOf(
  { programs }: System,
  { folder, config }: { folder: string; config: LoadedConfig },
  patches: readonly SourcePatch[],
): Promise<Bundle> {
  if ('module' in programs) return bundleSystem(programs.module, patches);
  const { bundleFiles } = await findSubmission(folder, config).load([programs.entry], { patches });
  return readBundle(known(bundleFiles[programs.entry.name], `bundle for '${programs.entry.name}'`));
}

/** Codes of the errors that say that a folder has no code for a lab. */
const NO_CODE = ['empty-submission', 'no-entry', 'no-go-lab'];

/**
 * Builds the systems that come from the user's labs, before anything runs. If a lab is unsolved, the built-in solution
 * takes its place, or the system is left out; a note says which. A folder that the user has named gets no replacement.
 *
 * @throws LabsError when a lab does not build, or when a system that the user has named cannot run.
 */
export async function readySystems(
  systems: readonly System[],
  submission: ComparisonOptions['submission'],
  { areSystemsNamed, isFolderNamed }: { areSystemsNamed: boolean; isFolderNamed: boolean },
): Promise<System[]> {
  const ready: System[] = [];
  const absent: string[] = [];
  const shown = shownPath(submission.folder);
  const where = shown === '.' ? 'this folder' : shown;
  for (const system of systems) {
    const { id, programs, builtIn } = system;
    if ('module' in programs || (await hasCode(programs.entry, submission))) {
      ready.push(system);
      continue;
    }
    const lack = `${where} has no solution to the lab ${programs.entry.name}`;
    if (builtIn !== undefined && !isFolderNamed) {
      printNotes('note', [hasSolutions() ? `using the built-in ${id}, because ${lack}` : lack]);
      ready.push({ ...system, ...builtIn });
    } else if (areSystemsNamed) {
      throw new LabsError('no-entry', `${id} runs your own code, but ${lack}`, {
        hint: 'name a folder that has one with --submission DIR, or choose another system from `labs compare --list`',
      });
    } else absent.push(id);
  }
  if (absent.length > 0) printNotes('note', [`leaving out ${absent.join(', ')}, because ${where} has no solution`]);
  return ready;
}

/** Those of the systems that run the user's own code, if the user has written it. */
export async function solvedSystems(
  systems: readonly System[],
  submission: ComparisonOptions['submission'],
): Promise<System[]> {
  const solved: System[] = [];
  for (const system of systems) {
    if ('entry' in system.programs && (await hasCode(system.programs.entry, submission))) solved.push(system);
  }
  return solved;
}

/** The error of a comparison whose systems have all been left out. */
export function nothingToCompare(): LabsError {
  return new LabsError('no-entry', 'none of these systems can run here, so there is nothing to compare', {
    hint: 'choose others from `labs compare --list`',
  });
}

async function hasCode(lab: LabEntry, { folder, config }: ComparisonOptions['submission']): Promise<boolean> {
  const submission = findSubmission(folder, config);
  if (submission.stubOf?.(lab) !== undefined) return false;
  try {
    await submission.load([lab]);
    return true;
  } catch (error) {
    if (error instanceof LabsError && NO_CODE.includes(error.code)) return false;
    throw error;
  }
}
