import { hasCycle } from '../graph/graph.ts';
import { describeValue, type History, labels, type Operation } from '../history.ts';
import { type Budgets, budgetsOf, type CheckOptions, type Illegal, illegal, type Verdict } from '../verdict.ts';
import { cycleAnomaly } from './cycle-anomaly.ts';
import type { DependencyGraph, Rules } from './dependency-graph.ts';
import { forceWrites } from './force-writes.ts';
import { knownDependencies } from './known-dependencies.ts';
import { isVerdict, type Observations, observe } from './observations.ts';
import { findSchedule } from './schedule.ts';
import { AMBIGUOUS } from './versions.ts';

/** The budget of the quick search, which comes before anything is inferred. */
const QUICK_STEPS_PER_OPERATION = 50;

/** The longest history, in operations, whose witness is found by leaving out one operation after the other. */
const SHRINK_MAX = 64;

/**
 * Judges whether one order of all operations explains every read and respects the rules.
 *
 * The dependencies that reads reveal are known from the start; a cycle of them decides. Lists reveal all that matters, so
 * that no search is needed. Registers leave open which of two writes came first: a quick attempt at an order, then what
 * follows from the rest, and then a search, within the budgets, settle it.
 *
 * @throws HistoryError for times that no execution can have, or a key that is both list and register.
 */
export function decideOrder(history: History, rules: Rules, options: CheckOptions = {}): Verdict {
  const observed = observe(history);
  if (isVerdict(observed)) return observed;
  const budget = budgetsOf(options);
  const { maxSteps, maxMemoryBytes } = budget;
  const dependencies = knownDependencies(observed, rules, maxMemoryBytes);
  const cycle = (rules.snapshot ? lostUpdate(dependencies) : undefined) ?? cycleAnomaly(dependencies);
  if (cycle !== undefined) return cycle;

  const quick = strictOrder(observed, rules, budget) ?? quickOrder(dependencies, budget);
  if (quick !== undefined) return { outcome: 'ok', order: quick };
  forceWrites(dependencies, maxMemoryBytes);
  const forced = cycleAnomaly(dependencies);
  if (forced !== undefined) return forced;

  const search = findSchedule(dependencies, budget);
  if (search.outcome === 'found') return { outcome: 'ok', order: search.order };
  if (search.outcome === 'impossible') return noOrder(history, rules, budget);
  const timely = rules.realtime === 'none' ? timelyOrder(observed, rules, budget) : undefined;
  if (timely !== undefined) return { outcome: 'ok', order: timely };
  const reason = `the search for an order of ${history.length} operations ran out of its budget of ${maxSteps} steps or ${maxMemoryBytes} bytes`;
  return { outcome: 'unknown', reason };
}

/**
 * An order that respects real time as well serves every level, and one in which operations run one at a time serves
 * snapshot isolation: they are quickly found where there are any. Most systems keep more than they promise, most of the
 * time.
 */
function strictOrder(observed: Observations, rules: Rules, budget: Budgets): readonly number[] | undefined {
  const stricter: Rules[] = [];
  if (rules.realtime !== 'all') stricter.push({ ...rules, realtime: 'all', snapshot: false });
  if (rules.snapshot) stricter.push({ ...rules, snapshot: false });
  for (const rule of stricter) {
    const order = quickOrder(knownDependencies(observed, rule, budget.maxMemoryBytes), budget);
    if (order !== undefined) return order;
  }
  return undefined;
}

/**
 * Looks for an order in which the updates commit in real time, as they do in most systems whose reads are stale. That leaves
 * choices only among concurrent writes.
 */
function timelyOrder(observed: Observations, rules: Rules, budget: Budgets): readonly number[] | undefined {
  const dependencies = knownDependencies(observed, { ...rules, realtime: 'updates' }, budget.maxMemoryBytes);
  forceWrites(dependencies, budget.maxMemoryBytes);
  if (hasCycle(dependencies.graph)) return undefined;
  const schedule = findSchedule(dependencies, budget);
  return schedule.outcome === 'found' ? schedule.order : undefined;
}

function quickOrder(dependencies: DependencyGraph, budget: Budgets): readonly number[] | undefined {
  const few = QUICK_STEPS_PER_OPERATION * dependencies.observed.history.length;
  const schedule = findSchedule(dependencies, { ...budget, maxSteps: Math.min(budget.maxSteps, few) });
  return schedule.outcome === 'found' ? schedule.order : undefined;
}

function noOrder(history: History, rules: Rules, budget: Budgets): Illegal {
  const all = [...history.keys()];
  const witness = history.length <= SHRINK_MAX ? shrink(history, all, rules, budget) : all;
  const reason = `no order of the operations explains what they read; these ${witness.length} are enough to show it`;
  return illegal('no-order', reason, witness);
}

function shrink(history: History, all: readonly number[], rules: Rules, budget: Budgets): number[] {
  let kept = [...all];
  for (const place of all) {
    const fewer = kept.filter((other) => other !== place);
    const part: Operation[] = fewer.map((other) => history[other]!);
    if (isWithoutOrder(part, rules, budget)) kept = fewer;
  }
  return kept;
}

/** True when a search finds that there is no order. Reads of operations that were left out do not count. */
function isWithoutOrder(history: History, rules: Rules, budget: Budgets): boolean {
  const observed = observe(history);
  if (isVerdict(observed)) return false;
  const dependencies = knownDependencies(observed, rules, budget.maxMemoryBytes);
  if (hasCycle(dependencies.graph)) return true;
  return findSchedule(dependencies, budget).outcome === 'impossible';
}

/**
 * Two operations that read one version of a key and both replace it: of the two that write, the second should have begun
 * after the first had committed, and seen its write.
 *
 * @see Berenson et al. 1995, "A critique of ANSI SQL isolation levels", P4
 */
function lostUpdate({ observed, readersOf }: DependencyGraph): Illegal | undefined {
  const { versions, writes, history } = observed;
  for (const [version, readers] of readersOf.entries()) {
    const key = versions.keyOf[version]!;
    if (versions.writerOf[version] === AMBIGUOUS) continue;
    const writers = readers.filter((place) => writes[place]!.some((made) => versions.keyOf[made] === key));
    if (writers.length < 2) continue;
    const culprits = writers.slice(0, 2);
    const [first, second] = culprits.map(labels(history));
    const isInitial = version < versions.keys.length;
    const what = isInitial ? 'before any write' : `= ${describeValue(versions.valueAt[version])}`;
    const reason = `${first} and ${second} both read ${versions.keys[key]} ${what} and both overwrote it: one of the updates is lost`;
    return illegal('lost-update', reason, culprits);
  }
  return undefined;
}
