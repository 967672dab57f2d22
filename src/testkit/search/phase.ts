import type { RandomStream } from '../../base/random.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import { isChange, isReturn, isSend, type Trigger, type Triggers } from './triggers.ts';

/**
 * Ends a phase once so many things have happened. A _stage_ is the first trigger of some kind at some node. So a stage is a new step
 * of the protocol, whatever its messages are called, and heartbeats count only once.
 */
export interface Goal {
  unit: 'returns' | 'stages' | 'changes';
  count: number;
}

export interface PhaseOptions {
  world: World;
  random: RandomStream;
  triggers: Triggers;
  /** Absent: the phase lasts until its limit. */
  goal?: Goal;
  limitMs: number;
  /** Stages and changes count only after this time, in which the work of the phase before runs out. */
  settleMs?: number;
  /** The longest pause after a call has returned. */
  paceMs: number;
  /** The nodes whose triggers do not count. */
  ignored?: readonly SimNode[];
  /** Called in the middle of a step, as is `onEnd`. They may disturb messages, but no node. */
  onStage?(trigger: Trigger): void;
  /** Called in the step that reaches the goal, so that a fault can hit some or all of the requests which that step sends. */
  onEnd?(outcome: Outcome): void;
  /** Begins calls. @param client one whose call has returned. */
  work(client?: SimNode): void;
  /** The share of the stages at which calls begin. */
  workShare: number;
}

export interface Outcome {
  /** Undefined if the time or the events have run out. */
  trigger: Trigger | undefined;
  /** The server that has sent the most requests, which is usually the leader. */
  busiest: SimNode | undefined;
  stages: number;
  returns: number;
}

/** A phase that has not reached its goal after so many returns, or events, will hardly do so. */
const MOST = { returns: 4, events: 800 };

/** Keeps a system busy until it reaches a goal, which mostly lies in the middle of one of its rounds. */
export async function playPhase(options: PhaseOptions): Promise<Outcome> {
  const { world, random, triggers, goal, limitMs, settleMs = 0, paceMs, ignored = [], work, workShare } = options;
  const { promise, resolve } = Promise.withResolvers<void>();
  const counts = { returns: 0, stages: 0, changes: 0 };
  const seen = new Set<string>();
  const sends = new Map<SimNode, number>();
  const lastEvent = world.event + MOST.events;
  const settledAtMs = world.nowMs + settleMs;
  const tasks = [world.scheduler.scheduleTask(limitMs, resolve)];
  const after = (ms: number, task: () => void): void => void tasks.push(world.scheduler.scheduleTask(ms, task));
  let reached: Trigger | undefined;
  /** The requests that still leave in the last step. */
  let sendsLeft = 0;
  let outcome: Outcome | undefined;

  function end(): Outcome {
    if (outcome !== undefined) return outcome;
    const [busiest] = [...sends].toSorted(([, a], [, b]) => b - a).map(([node]) => node);
    outcome = { trigger: reached, busiest, ...counts };
    triggers.listeners.delete(listener);
    for (const task of tasks) task.isCancelled = true;
    options.onEnd?.(outcome);
    return outcome;
  }

  function reach(trigger: Trigger | undefined): void {
    reached = trigger;
    resolve();
    world.wakeDriver();
    sendsLeft = random.pick([0, 0, 0, 1, 2, Number.POSITIVE_INFINITY]);
    if (sendsLeft === 0 || trigger === undefined) end();
  }

  function onReturn(trigger: Trigger): void {
    const isLast = goal !== undefined && ++counts.returns >= (goal.unit === 'returns' ? goal.count : MOST.returns);
    if (goal) after(random.between(0, paceMs), () => (isLast ? reach(trigger) : work(trigger.node)));
  }

  function listener(trigger: Trigger): void {
    if (reached !== undefined) {
      if (isSend(trigger) && --sendsLeft === 0) end();
    } else if (goal && world.event > lastEvent) reach(undefined);
    else count(trigger);
  }

  function count(trigger: Trigger): void {
    const { kind, node } = trigger;
    const stage = `${node.id} ${kind}`;
    const isNew = !seen.has(stage);
    if (isNew) {
      seen.add(stage);
      options.onStage?.(trigger);
      if (random.chance(workShare)) after(0, work);
    }
    if (ignored.includes(node)) return;
    if (isReturn(trigger)) onReturn(trigger);
    else if (!node.spec.isClient && world.nowMs >= settledAtMs) {
      if (isSend(trigger)) sends.set(node, (sends.get(node) ?? 0) + 1);
      if (isNew) counts.stages++;
      if (isChange(trigger)) counts.changes++;
      if (goal && goal.unit !== 'returns' && counts[goal.unit] >= goal.count) reach(trigger);
    }
  }

  triggers.listeners.add(listener);
  await promise;
  return end();
}
