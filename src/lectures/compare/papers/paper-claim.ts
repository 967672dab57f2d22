import type { ComparedSystem } from '../comparison.ts';
import { none } from '../fault-plans.ts';
import { planOf, type RunPlan } from '../run-plan.ts';
import type { System } from '../system.ts';
import { writeHeavy } from '../workloads/key-value.ts';

/** A statement of a lecture or of its paper about a figure, with the experiment that tries it. */
export interface PaperClaim {
  lecture: number;
  /** The name of the figure. Scripts find a proportion by it, so it never changes. */
  what: string;
  /** The statement, as a sentence. */
  says: string;
  /** Where the expected figure comes from. A `derived` one follows from the design, and no paper has measured it. */
  source: `paper, ${string}` | 'lecture' | 'derived';
  /**
   * The runs in the paper's setting, by the names under which {@link figure} asks for them. If these are the ids of
   * systems, the JSON of an ordinary comparison has the figure too, as a proportion.
   */
  trials: Readonly<Record<string, Trial>>;
  /** NaN when a run is missing. */
  figure(of: (trial: string) => Figures): number;
  paper: number;
  /** The factor by which our figure may be above or below the paper's, or the side on which it must be. */
  tolerance: number | 'at least' | 'at most';
  /** What our figure consists of, or why it differs. */
  why: string;
  /** Our figure is outside the tolerance, for the reason in {@link why}. */
  differs?: true;
}

export interface Trial {
  system: System;
  plan: RunPlan;
}

/** Medians in ms, and costs; NaN for a figure that was not measured. */
export interface Figures {
  readMs: number;
  writeMs: number;
  recoveryMs: number;
  answeredPerS: number;
  readMessages: number;
  writeMessages: number;
  diskWrites: number;
}

type Conditions = Pick<RunPlan, 'topology'> & Partial<Parameters<typeof planOf>[0]>;

/** A short run under a light load. */
export function trial(system: System, conditions: Conditions): Trial {
  const usual = { workload: writeHeavy, faults: none, seed: 1, clients: 9, requests: 60, ratePerS: 20, isProbed: true };
  return { system, plan: planOf({ ...usual, ...conditions }) };
}

/** A trial for each system, under the system's id. */
export function trialsOf(systems: readonly System[], conditions: Conditions): PaperClaim['trials'] {
  return Object.fromEntries(systems.map((system) => [system.id, trial(system, conditions)]));
}

export function figuresOf(result: ComparedSystem | undefined): Figures {
  const { read, write } = result?.costs ?? {};
  return {
    readMs: result?.readMs?.p50 ?? Number.NaN,
    writeMs: result?.writeMs?.p50 ?? Number.NaN,
    recoveryMs: result?.recoveredAfterMs ?? Number.NaN,
    answeredPerS: result?.steady.answeredPerS ?? Number.NaN,
    readMessages: read?.messages ?? Number.NaN,
    writeMessages: write?.messages ?? Number.NaN,
    diskWrites: write?.diskWrites ?? Number.NaN,
  };
}
