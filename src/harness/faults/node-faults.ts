import { showNumber } from '../../base/show-number.ts';
import { NodeClock } from '../nodes/node-clock.ts';
import type { CrashableEffect } from '../step-effects.ts';
import type { FaultKind } from './fault.ts';

export interface Crash {
  kind: 'crash';
  node: number;
}

/** The process ends at once. Its disk stays as it is. */
export const crash: FaultKind<Crash> = {
  describe: ({ node }, name) => `crash ${name(node)}`,
  groups: ({ node }) => [[node]],
  inject: ({ node }, world) => world.stop(world.node(node)),
};

export interface CrashPointFault {
  kind: 'crash-point';
  node: number;
  /** The effect right after which the node crashes. */
  after: CrashableEffect;
  /** So many of these effects pass before the crash. */
  skip: number;
  /** After this time the crash does not happen any more. Absent: the crash waits for ever. */
  withinMs?: number;
}

/** Crashes the node between two effects of one step: the effects behind the crash never happen. */
export const crashPoint: FaultKind<CrashPointFault> = {
  describe: ({ node, after, skip }, name) =>
    `crash ${name(node)} right after its ${skip === 0 ? 'next' : ordinal(skip + 1)} ${after}`,
  groups: ({ node }) => [[node]],
  inject({ node, after, skip, withinMs }, world) {
    let left = skip;
    const takeBack = world.addCrashPoint(
      (stepping, effect) => stepping.id === node && effect === after && !world.isFaultFree && left-- === 0,
    );
    if (withinMs !== undefined) world.scheduler.scheduleTask(withinMs, takeBack);
  },
};

const SUFFIXES: Record<string, string> = { one: 'st', two: 'nd', few: 'rd', other: 'th' };

function ordinal(number: number): string {
  return `${number}${SUFFIXES[new Intl.PluralRules('en', { type: 'ordinal' }).select(number)]}`;
}

export interface Restart {
  kind: 'restart';
  node: number;
  /** True if the node starts afresh, without what it has saved. */
  erasesDisk?: true;
}

/** Boots the node from its disk; a node that still runs crashes first. */
export const restart: FaultKind<Restart> = {
  describe: ({ node, erasesDisk }, name) => `restart ${name(node)}${erasesDisk ? ' with an empty disk' : ''}`,
  groups: ({ node }) => [[node]],
  /** A node that runs would have to crash before its restart. */
  isRepair: ({ node }, world) => !world.node(node).isAlive,
  inject({ node, erasesDisk }, world) {
    const restarted = world.node(node);
    world.stop(restarted);
    if (erasesDisk) restarted.eraseDisk();
    world.boot(restarted);
  },
};

export interface Pause {
  kind: 'pause';
  node: number;
  /** false: the process resumes. */
  isPaused: boolean;
}

/**
 * Suspends a process after its current step, like SIGSTOP. Its clock runs on. Messages, timers and the answers of
 * devices wait for it, and keep their order.
 */
export const pause: FaultKind<Pause> = {
  describe: ({ node, isPaused }, name) => `${isPaused ? 'pause' : 'resume'} ${name(node)}`,
  groups: ({ node }) => [[node]],
  isRepair: ({ isPaused }) => !isPaused,
  inject({ node: id, isPaused }, world) {
    const node = world.node(id);
    if (isPaused) {
      if (node.isAlive) node.deferred ??= [];
      return;
    }
    world.scheduler.rescheduleInOrder(node.deferred ?? []);
    node.deferred = undefined;
  },
};

export interface Clock {
  kind: 'clock';
  node: number;
  /** Local milliseconds per millisecond: 0.5 is a clock that runs at half speed, and so do the node's timers. */
  rate: number;
  /** The clock also jumps by this much, ms. */
  jumpMs?: number;
}

/** Lets a node's clock run fast or slow; timers that are set already keep their time. */
export const clock: FaultKind<Clock> = {
  describe({ node, rate, jumpMs = 0 }, name) {
    const moved = jumpMs === 0 ? '' : `, and move it by ${jumpMs} ms`;
    return `run the clock of ${name(node)} at ${rate === 1 ? 'its usual' : `${showNumber(rate, 4)} times its`} speed${moved}`;
  },
  groups: ({ node }) => [[node]],
  isRepair: ({ rate, jumpMs = 0 }) => rate === 1 && jumpMs === 0,
  inject({ node: id, rate, jumpMs = 0 }, world) {
    const node = world.node(id);
    node.clock ??= new NodeClock();
    node.clock.set(world.nowMs, rate, jumpMs);
  },
};
