import type { Rule } from '../../base/contract.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import { logIsTrimmed, smallSnapshots, snapshotsOnlyWhenAsked } from '../contract/replicated.ts';
import { goingOn } from '../lab-test/checks.ts';
import { PropertyViolated } from '../lab-test/failure.ts';

/** Entries come in while a snapshot is made, so the state may be this many times `maxRaftState`. */
export const SLACK = 8;
/** Smaller limits count as this one: a single entry can exceed them, and the course's tester does not check them. */
export const LEAST_LIMIT_BYTES = 1_000;

interface Servers {
  maxRaftState: number;
  servers: readonly SimNode[];
}

function limitOf(maxRaftState: number): number {
  return SLACK * Math.max(maxRaftState, LEAST_LIMIT_BYTES);
}

/** @param limit has `maxRaftState` if it follows from that. */
export function expectAtMost(
  world: World,
  rule: Rule,
  { disk, spec }: SimNode,
  limit: { part: 'state' | 'snapshot'; mostBytes: number; maxRaftState?: number },
): void {
  const bytes = limit.part === 'state' ? disk.stateSizeBytes : disk.snapshotSizeBytes;
  goingOn(world, () => {
    if (bytes > limit.mostBytes)
      throw new PropertyViolated(rule, { kind: 'saves-too-much', nodes: [spec.name], bytes, ...limit });
  });
}

/** Tells whether all logs are within their limit. */
export function isTrimmed({ maxRaftState, servers }: Servers): boolean {
  return maxRaftState <= 0 || servers.every(({ disk }) => disk.stateSizeBytes <= limitOf(maxRaftState));
}

/** @throws PropertyViolated when a running server at rest keeps a longer log than it should, or a needless snapshot. */
export function expectSizes({ world, maxRaftState, servers }: Servers & { world: World }): void {
  for (const server of servers.filter(({ isAlive }) => isAlive)) {
    if (maxRaftState < 0)
      expectAtMost(world, snapshotsOnlyWhenAsked, server, { part: 'snapshot', mostBytes: 0, maxRaftState });
    if (maxRaftState > 0)
      expectAtMost(world, logIsTrimmed, server, { part: 'state', mostBytes: limitOf(maxRaftState), maxRaftState });
  }
}

/** Enough for one key and one client. */
export const SNAPSHOT_BYTES = 500;

/** @throws PropertyViolated when a server's snapshot of one key, which one client has written, is large. */
export function expectSmallSnapshots({ world, servers }: { world: World; servers: readonly SimNode[] }): void {
  for (const server of servers)
    expectAtMost(world, smallSnapshots, server, { part: 'snapshot', mostBytes: SNAPSHOT_BYTES });
}
