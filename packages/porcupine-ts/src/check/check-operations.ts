import { diagnose } from '../diagnose/diagnose.ts';
import { type HistoryEvent, operationsFromEvents } from '../history/event.ts';
import { expectAwaited } from '../history/expect-awaited.ts';
import type { Operation } from '../history/operation.ts';
import { splitHistory } from '../history/partition.ts';
import type { Model } from '../models/model.ts';
import type { PartitionVerdict, Verdict } from '../verdict/verdict.ts';
import { Budget, type Budgets } from './budget.ts';
import { decidePartitions, type PartitionTask } from './decide-partitions.ts';

export interface CheckOptions extends Budgets {
  /** Look for the reason, a witness and the first illegal event of an illegal history; default true. */
  readonly diagnose?: boolean | undefined;
  /** Decide every partition even after one was found illegal; default false. */
  readonly allPartitions?: boolean | undefined;
}

/**
 * Searches for an order of the operations that respects real time and explains every output.
 *
 * The verdict `ok` comes with that order (see `linearizationOf`), `illegal` with a reason, `unknown` with the budget
 * that ran out. Completed operations take effect between call and return. Pending ones take effect at any time after
 * their call, or never.
 *
 * @throws HistoryError for times that no execution can have, and operations that the model cannot judge
 * @throws RangeError for an unknown budget
 * @see Herlihy & Wing 1990, "Linearizability: a correctness condition for concurrent objects"
 */
export function checkOperations<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  options: CheckOptions = {},
): Verdict {
  const budget = new Budget(options);
  const history = splitHistory(model, operations);
  const tasks = decidePartitions(model, history, budget, options.allPartitions);
  // A history that the model accepts keeps its verdict, whatever its outputs are.
  if (tasks.some(({ outcome }) => outcome !== 'ok')) expectAwaited(model, operations);
  const partitions = tasks.map((task, place) => partitionVerdict(task, history[place]!.members.length));
  const stats = {
    operations: operations.length,
    partitions: tasks.length,
    steps: budget.steps,
    memoryBytes: budget.peakBytes,
  };
  const illegal = tasks.find(({ outcome }) => outcome === 'illegal');
  if (illegal !== undefined) {
    const diagnosis = options.diagnose === false ? {} : diagnose(model, illegal, budget.bytesLeft);
    return { outcome: 'illegal', ...diagnosis, partitions, stats };
  }
  const unknown = tasks.find(({ outcome }) => outcome !== 'ok');
  if (unknown === undefined) return { outcome: 'ok', partitions, stats };
  return { outcome: 'unknown', limit: unknown.limit, partitions, stats };
}

/** `checkOperations` for a list of calls and returns in the order in which they were seen. */
export function checkEvents<State, Input, Output>(
  model: Model<State, Input, Output>,
  events: readonly HistoryEvent<Input, Output>[],
  options: CheckOptions = {},
): Verdict {
  return checkOperations(model, operationsFromEvents(events), options);
}

function partitionVerdict(
  { partition, outcome = 'unknown', limit, order, searched }: PartitionTask<unknown, unknown>,
  operations: number,
): PartitionVerdict {
  return {
    key: partition.key,
    outcome,
    operations,
    limit,
    steps: searched?.steps ?? 0,
    progress: order?.length ?? searched?.progress ?? 0,
    linearization: order?.map((place) => partition.members[place]!),
  };
}
