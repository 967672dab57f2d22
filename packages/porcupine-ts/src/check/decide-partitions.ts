import { decideDirectly } from '../direct/decide-directly.ts';
import { type PartitionHistory, withoutPendingReads } from '../history/partition.ts';
import type { Model } from '../models/model.ts';
import { Search } from '../search/search.ts';
import { transitionsOf } from '../search/transitions.ts';
import type { Finding } from '../verdict/finding.ts';
import type { Limit, Outcome } from '../verdict/verdict.ts';
import type { Budget } from './budget.ts';

/** A first slice, in transitions: what a search needs for an easy history of a hundred operations. */
const FIRST_SLICE = 500;
const SLICE_GROWTH = 4;
/** Slices stop growing here, so that no partition waits long for its turn. */
const SLICE_MAX = 2_048_000;
/** Transitions between two looks at the clock, when there is a time budget. */
const TIMED_SLICE_MAX = 1_024;

/** One partition on its way to a verdict. */
export interface PartitionTask<Input, Output> {
  /** Without pending reads once a search has begun. */
  partition: PartitionHistory<Input, Output>;
  /** Undefined while the partition is not decided. */
  outcome: Outcome | undefined;
  limit: Limit | undefined;
  /** The violation that the direct test found. */
  finding: Finding | undefined;
  /** For `ok`: a legal order, in the partition's numbering. */
  order: Int32Array | undefined;
  /** Only while it runs: its tables take most of a check's memory. */
  search: Search | undefined;
  /** The counters of the search, once it has ended. */
  searched?: Pick<Search, 'steps' | 'progress'>;
}

/**
 * Decides partitions until one is illegal, all are decided or a budget is spent.
 *
 * Direct tests come first. The searches for what is left take turns with growing slices, so that an exponential partition
 * cannot keep the others from being looked at: one of them may be illegal for a simple reason.
 *
 * @param all whether to go on after an illegal partition
 */
export function decidePartitions<State, Input, Output>(
  model: Model<State, Input, Output>,
  partitions: readonly PartitionHistory<Input, Output>[],
  budget: Budget,
  all = false,
): PartitionTask<Input, Output>[] {
  const tasks = partitions.map((partition): PartitionTask<Input, Output> => {
    return { partition, outcome: undefined, limit: undefined, finding: undefined, order: undefined, search: undefined };
  });
  for (const task of tasks) {
    const decision = decideDirectly(model, task.partition);
    if (decision === undefined) continue;
    task.outcome = decision.legal ? 'ok' : 'illegal';
    if (decision.legal) task.order = decision.order;
    else task.finding = decision.finding;
    if (!decision.legal && !all) return tasks;
  }
  let open = tasks.filter(({ outcome }) => outcome === undefined);
  const sliceMax = budget.isTimed ? TIMED_SLICE_MAX : SLICE_MAX;
  for (let slice = FIRST_SLICE; open.length > 0; slice = Math.min(slice * SLICE_GROWTH, sliceMax)) {
    for (const task of open) {
      searchOn(model, task, budget, slice);
      if (task.outcome === 'illegal' && !all) {
        open.forEach(endSearch);
        return tasks;
      }
    }
    open = open.filter(({ outcome }) => outcome === undefined);
  }
  return tasks;
}

function searchOn<State, Input, Output>(
  model: Model<State, Input, Output>,
  task: PartitionTask<Input, Output>,
  budget: Budget,
  slice: number,
): void {
  const exhausted = budget.exhausted();
  if (exhausted !== undefined) {
    task.outcome = 'unknown';
    task.limit = exhausted;
    endSearch(task);
    return;
  }
  task.search ??= newSearch(model, task, budget);
  const { search } = task;
  const before = search.steps;
  const progress = search.advance(Math.min(slice, budget.stepsLeft));
  budget.spendSteps(search.steps - before);
  if (progress === 'running') return;
  // A model that gave up because of the time has called operations illegal that may be legal.
  const limit = progress === 'memory' ? 'memory' : progress === 'illegal' && budget.isLate() ? 'time' : undefined;
  task.outcome = limit === undefined ? (progress as Outcome) : 'unknown';
  task.limit = limit;
  if (progress === 'ok') task.order = search.order();
  endSearch(task);
}

function endSearch(task: PartitionTask<unknown, unknown>): void {
  if (task.search === undefined) return;
  task.searched = { steps: task.search.steps, progress: task.search.progress };
  task.search.release();
  task.search = undefined;
}

function newSearch<State, Input, Output>(
  model: Model<State, Input, Output>,
  task: PartitionTask<Input, Output>,
  budget: Budget,
): Search {
  task.partition = withoutPendingReads(model, task.partition);
  const context = { shouldStop: () => budget.isLate() };
  return new Search(task.partition, transitionsOf(model, task.partition, { context, merged: true }), budget);
}
