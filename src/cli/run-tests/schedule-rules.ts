import type { ScheduleRules } from '../../execution/schedule/rules.ts';
import { isInCi } from '../../plan/allows-cache.ts';
import type { TestOptions } from '../../plan/options.ts';
import type { Workspace } from '../../plan/workspace.ts';
import { isOnlyForPeople } from './run-context.ts';

export interface CommandRules extends ScheduleRules {
  /** True to end a run that only repeats itself, without a verdict. */
  stopsRepeats: boolean;
  /** True if the failures of earlier commands decide the order, and their finds are tried again. */
  usesHistory: boolean;
}

/** What a command asks of the scheduler. `labs ci` has the seeds of grading, and so no budget for our tests. */
export function rulesFor(
  command: 'test' | 'ui' | 'ci',
  options: TestOptions,
  { config, submission }: Workspace,
): CommandRules {
  const { bail, verbose, isReplay } = options;
  const hasUsualSeeds = (options.seeds ?? config.seeds) === undefined;
  const addsSeeds = hasUsualSeeds && config.grade.seeds === undefined;
  // With --bail and --verbose, the order decides what is printed.
  const hasFreeOrder = !isReplay && !verbose && !bail;
  const usesHistory = command !== 'ci' && hasFreeOrder;
  const isAwaited = command !== 'ci' && hasUsualSeeds && isOnlyForPeople(options);
  const stopsEarly = command === 'test' && isAwaited && bail === undefined && isInteractive();
  return {
    // A run in TypeScript costs half as much as one in Go, and there are twice as many.
    budgetScale: usesHistory && addsSeeds ? 2 / submission.slowness : undefined,
    addsSeeds,
    settlesDoubts: addsSeeds && command !== 'ci',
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
function isInteractive(): boolean {
  return process.stdout.isTTY && !isInCi();
}
