import type { Rule } from '../../base/contract.ts';
import { drawsHolds } from '../../harness/holds.ts';
import { termStability } from '../raft/contract.ts';
import type { ServerGroup } from '../servers/server-group.ts';

/** An election or two may still come from an RPC that was lost or delayed earlier. */
const ELECTIONS = 3;
const SETTLE_MS = 5_000;

/**
 * Checks that the connected servers of a group keep their leader while nothing is wrong.
 *
 * @param meanwhile the time without faults, with or without work. It is repeated if an election begins in it.
 * @param narrower the rule that is broken if the elections may come from something that the contract weighs differently.
 */
export async function expectLeaderStays(
  group: ServerGroup,
  meanwhile: () => Promise<unknown>,
  narrower?: Rule,
): Promise<void> {
  const { watch, world } = group;
  const leaderOf = () => group.connected.find((server) => watch.leads(server));
  const outside = (term: number) => group.connected.find((server) => watch.termOf(server) !== term);
  const sinceMs = world.nowMs;
  for (let elections = 1; elections <= ELECTIONS; elections++) {
    const isSettled = await watch.until(
      () => leaderOf() !== undefined && !outside(watch.termOf(leaderOf())),
      SETTLE_MS,
    );
    const leader = leaderOf();
    const term = watch.termOf(leader);
    await meanwhile();
    const candidate = outside(term);
    // A held goroutine can miss a heartbeat.
    if (!isSettled || leader === undefined || candidate === undefined || drawsHolds(world.variation)) return;
    if (elections < ELECTIONS) continue;
    group.failBeyondCourse(narrower ?? 'further check', termStability, {
      kind: 'term-changes',
      leader: leader.spec.name,
      term,
      now: watch.shownRoles(group.connected),
      sinceMs,
      changes: ELECTIONS,
    });
  }
}
