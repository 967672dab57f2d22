import { compareRanks } from '../../../base/compare-ranks.ts';
import { groupBy, groupsOf } from '../../../base/group-by.ts';
import { type LabTest, partOf } from '../../../testkit/lab-test/lab-test.ts';
import {
  type FinishedRun,
  isFailure,
  isHeldOriginal,
  isLuckTrial,
  isPending,
  LIMITS,
  type PlannedRun,
  type SkipReason,
  skippedResult,
} from '../../verdict/run-result.ts';
import { WORK_OF_DEATH } from '../work.ts';
import { PartRuns } from './part-runs.ts';
import type { ScheduleRules } from './rules.ts';
import { type Stage, stagesFor } from './stages.ts';
import { StopRule } from './stop-rule.ts';

export interface Schedule {
  /** The runs to make next, the most urgent first. It is empty when the command is done. */
  due: PlannedRun[];
  /** In the order of the plan. A run that was not made is skipped, and has its reason. */
  results: Map<PlannedRun, FinishedRun>;
  /** The runs whose results may still change, because they are due or depend on one that is. */
  unsettled: Set<PlannedRun>;
  /** The failures that workers have found in advance, in runs that are beyond the budget. The results lack them. */
  surplus: FinishedRun[];
  /** True if the command has something to fix, so that the runs which are due are no longer worth a long wait. */
  isStopping: boolean;
}

/**
 * Decides the next runs of `labs test`, `labs ci` and `labs ui`. It goes through the stages as a single worker would, and decides
 * each run from the results before it. So the final schedule depends neither on the number of workers nor on the order in which
 * runs end. A run that a second worker has begun in advance may turn out not to be needed. Real time enters only through the rule
 * `isOutOfTime`.
 *
 * @param ended the results so far.
 */
export function schedule(
  plan: readonly PlannedRun[],
  ended: ReadonlyMap<PlannedRun, FinishedRun>,
  rules: ScheduleRules,
): Schedule {
  const parts = groupsOf(plan, ({ test }) => partOf(test.id)).map((runs) => new PartRuns(runs));
  const stages = stagesFor(rules);
  const stop = new StopRule(plan, rules);
  const decided = new Map<PlannedRun, FinishedRun>();
  const due: { plannedRun: PlannedRun; stage: Stage; rank: number[] }[] = [];
  const unsettled = new Set<PlannedRun>();
  const waiting = new Set<LabTest | PartRuns>();

  function decide(stage: Stage, part: PartRuns): void {
    const budget = stage.budget?.(part, rules);
    let spent = 0;
    for (const plannedRun of stage.runs(part, rules)) {
      if (decided.has(plannedRun)) continue;
      // A further seed costs about as much as the first one, which the budget can know in advance.
      const isOptional = plannedRun.isAdded || isHeldOriginal(plannedRun);
      const estimate = isOptional ? part.workOf(plannedRun) : undefined;
      const stopped = stop.reasonFor(plannedRun, { stage, part, hasEnded: ended.has(plannedRun) });
      const reason = whySkipped(stopped, spent + (estimate || 1), budget);
      if (reason !== undefined && isOptional) continue;
      const result = (reason ? undefined : ended.get(plannedRun)) ?? skippedResult(plannedRun, reason ?? 'pending');
      const work = LIMITS.includes(result.run.status) && !plannedRun.test.original ? WORK_OF_DEATH : (result.work ?? 0);
      spent += work >= WORK_OF_DEATH ? work : (estimate ?? work);
      decided.set(plannedRun, result);
      part.add(plannedRun.test, { ...result, work });
      if (!isLuckTrial(plannedRun)) stop.note(plannedRun, result, { stage, part });
      if (isPending(result.run)) {
        due.push({ plannedRun, stage, rank: rankOf(plannedRun, { stages, stage, part }, rules) });
        waiting.add(part).add(plannedRun.test);
      }
      const scope = rules.skipsStalls || budget !== undefined ? part : plannedRun.test;
      if (rules.stopsAt ? due.length > 0 : waiting.has(scope)) unsettled.add(plannedRun);
    }
  }

  for (const stage of stages) for (const part of parts) decide(stage, part);
  due.sort((a, b) => compareRanks(a.rank, b.rank));
  const isBeyondBudget = (each: PlannedRun) => !decided.has(each) || decided.get(each)?.run.skipReason === 'budget';
  const surplus = [...ended].flatMap(([planned, result]) =>
    isFailure(result.run) && result.work !== undefined && isBeyondBudget(planned) && !isLuckTrial(planned)
      ? result
      : [],
  );
  return {
    due: due.map(({ plannedRun }) => plannedRun),
    results: inPlanOrder(plan, decided),
    unsettled,
    surplus,
    isStopping: stop.isStopping(due.map(({ stage }) => stage)),
  };
}

/** A run that depends on the budget is not missed after a stop, either. */
function whySkipped(stopped: SkipReason | undefined, work: number, budget: number | undefined): SkipReason | undefined {
  if (budget === undefined) return stopped;
  return stopped === 'bail' ? 'budget' : (stopped ?? (work > budget ? 'budget' : undefined));
}

/**
 * The handout's tests come first, then the runs that failed last time, and then the other stages. If no failure can end the command,
 * the longest runs come first instead, so that no core waits for one of them in the end.
 */
function rankOf(
  plannedRun: PlannedRun,
  { stages, stage, part }: { stages: readonly Stage[]; stage: Stage; part: PartRuns },
  { history, remembered, stopsAt, skipsStalls }: ScheduleRules,
): number[] {
  const { test } = plannedRun;
  const isOfHandout = test.original !== undefined && !isHeldOriginal(plannedRun);
  const hasFailed = history?.hasFailed(plannedRun) || remembered?.has(plannedRun);
  const isFree = history !== undefined && part.stricter.includes(plannedRun);
  // Free workers share short runs, so these are the best work for the end.
  const isLongestFirst = stopsAt === undefined && !skipsStalls && test.shortRuns === undefined;
  return [
    Number(!isOfHandout),
    Number(!hasFailed),
    Number(!(isLongestFirst && test.isLong)),
    stages.indexOf(stage),
    isFree ? history.workPerFailure(plannedRun) : 0,
  ];
}

/** The added runs of a test follow its planned ones. A run that no stage wants is beyond the budget. */
function inPlanOrder(plan: readonly PlannedRun[], decided: ReadonlyMap<PlannedRun, FinishedRun>): Schedule['results'] {
  const added = groupBy(
    [...decided].filter(([{ isAdded }]) => isAdded),
    ([{ test }]) => test,
  );
  const isEndedTrial = ({ plannedRun, run }: FinishedRun) => isLuckTrial(plannedRun) && !isPending(run);
  const results = new Map<PlannedRun, FinishedRun>();
  for (const [at, planned] of plan.entries()) {
    const more = added.get(planned.test) ?? [];
    const trials = plan[at - 1]?.test === planned.test ? [] : more.map(([, each]) => each).filter(isEndedTrial);
    const result = decided.get(planned) ?? skippedResult(planned, 'budget');
    results.set(planned, trials.length === 0 ? result : { ...result, trials });
    if (plan[at + 1]?.test === planned.test) continue;
    for (const [plannedRun, each] of more) if (!isEndedTrial(each)) results.set(plannedRun, each);
  }
  return results;
}
