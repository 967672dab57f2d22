import { Budget } from '../check/budget.ts';
import { decidePartitions } from '../check/decide-partitions.ts';
import type { PartitionHistory } from '../history/partition.ts';
import type { Model } from '../models/model.ts';
import type { Outcome } from '../verdict/verdict.ts';

/** Transitions that one question of a diagnosis may cost. */
const QUESTION_STEPS_MAX = 200_000;

/** The budget of a whole diagnosis, in transitions and operations looked at. */
export interface Allowance {
  left: number;
  /** The memory of each question. */
  readonly maxMemoryBytes: number;
}

/** The outcome of a part of a history, within a small deterministic budget; unknown once the allowance is spent. */
export function outcomeOf<State, Input, Output>(
  model: Model<State, Input, Output>,
  partition: PartitionHistory<Input, Output>,
  allowance: Allowance,
): Outcome {
  allowance.left -= partition.members.length;
  if (allowance.left <= 0) return 'unknown';
  const maxSteps = Math.min(QUESTION_STEPS_MAX, allowance.left);
  const budget = new Budget({ maxSteps, maxMemoryBytes: allowance.maxMemoryBytes });
  const [task] = decidePartitions(model, [partition], budget);
  allowance.left -= budget.steps;
  return task?.outcome ?? 'unknown';
}
