import type { ScheduleRules } from '../../runner/execution/schedule/rules.ts';
import { isInCi } from './allows-cache.ts';
import type { PlanCommand } from './options.ts';
import type { Seeds } from './seeds.ts';
import type { Workspace } from './workspace.ts';

export interface CommandRules extends ScheduleRules {
  /** True to end a run that only repeats itself, without a verdict. */
  stopsRepeats: boolean;
  /** True if the failures of earlier commands decide the order, and their finds are tried again. */
  usesHistory: boolean;
}

interface Request {
  command: PlanCommand;
  seeds: Seeds;
  search: boolean | undefined;
  bail: boolean | undefined;
  /** True if somebody waits for a report of several runs, and no program reads their verdicts. */
  isOnlyForPeople: boolean;
  /** True if the order of the runs decides what is printed. */
  keepsOrder: boolean;
}

/** What a command asks of the scheduler. No rule changes the runs that count for points, but a failure may make some needless. */
export function rulesFor(
  { command, seeds, search, bail, isOnlyForPeople, keepsOrder }: Request,
  { config }: Workspace,
): CommandRules {
  const hasUsualSeeds = seeds.count === undefined;
  const mayAddSeeds = hasUsualSeeds && config.grade.seeds === undefined;
  const hasFreeOrder = !keepsOrder && !bail;
  const usesHistory = command !== 'ci' && hasFreeOrder;
  const isAwaited = command !== 'ci' && hasUsualSeeds && isOnlyForPeople;
  const stopsEarly = command === 'test' && isAwaited && bail === undefined && isInteractive();
  return {
    addsSeeds: mayAddSeeds ? (search ? 'to all' : 'to failing') : undefined,
    seeksLuck: hasUsualSeeds && hasFreeOrder,
    // Where nobody has asked for a number of seeds, nobody waits for them either, unless they may still earn points.
    endsAtLimits: command === 'ui' || (hasUsualSeeds && config.grade.rule.kind === 'all'),
    skipsStalls: isAwaited && bail !== false,
    stopsAt: bail ? 'any' : stopsEarly ? 'course' : undefined,
    stopsRepeats: isAwaited,
    usesHistory,
  };
}

/** Some systems for CI give their jobs a terminal. */
export function isInteractive(): boolean {
  return process.stdout.isTTY && !isInCi();
}
