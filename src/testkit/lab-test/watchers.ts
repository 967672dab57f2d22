import type { Observer } from '../../harness/observer.ts';
import type { World } from '../../harness/world.ts';
import type { TestRun } from './test-run.ts';

export type RunEnd = Pick<TestRun, 'status' | 'failure'>;

/** An observer that adds facts of its own to the result of a run. It judges nothing, and changes nothing in the run. */
export interface Watcher extends Observer {
  factsAt(end: RunEnd): WatchedFacts;
}

export type WatchedFacts = Pick<TestRun, 'hangShownAt' | 'passesWithPaxos'>;

type WatcherClass = new (world: World) => Watcher;

const watchers = new WeakMap<World, Map<WatcherClass, Watcher>>();

/** Lets a watcher follow a run from now on, unless one of its class does already. */
export function watchRun(world: World, kind: WatcherClass): void {
  const all = watchers.get(world) ?? new Map<WatcherClass, Watcher>();
  if (all.has(kind)) return;
  const watcher = new kind(world);
  watchers.set(world, all.set(kind, watcher));
  world.observers.add(watcher);
}

export function watchedFacts(world: World, end: RunEnd): WatchedFacts {
  return Object.assign({}, ...[...(watchers.get(world)?.values() ?? [])].map((watcher) => watcher.factsAt(end)));
}
