import type { ShortRun, ShortRuns } from '../../../testkit/lab-test/lab-test.ts';
import { SCHEDULES } from '../../../testkit/search/counterexamples/schedules.ts';
import { type Cast, castOf, type Move, TwoQuorums } from '../../../testkit/search/counterexamples/two-quorums.ts';
import { PREMISES, type Premise } from '../../../testkit/servers/rules/premises.ts';
import type { Features } from '../features.ts';
import { type RaftRun, raftRun } from './raft-run.ts';

/** One run for each premise: the search's schedule that leads to it, and on to the harm of a wrong step. */
export function premiseRuns(features: Features, premises: readonly Premise[]): ShortRuns {
  const runOf = (premise: Premise): ShortRun => {
    const { sizes = [3], setUp, finish } = SCHEDULES[premise];
    return raftRun(features, Math.min(...sizes), async (run) => {
      await playMoves(run, `the test tries to arrange that ${PREMISES[premise]}`, [...setUp, ...finish]);
      await run.recover();
    });
  };
  return () => premises.map(runOf);
}

/** The pivot has so many entries that nobody else gets, and then the left leads without it. */
function withStaleEntries(count: number): Move[] {
  return ['elect pivot all', ...Array<Move>(count).fill('write pivot nobody'), 'elect left sides'];
}

const REPLICATE: Move = 'write left quorum';
const COMPACT: readonly Move[] = ['flood left sides', 'flood left sides'];

/** The ways in which the pivot's log can change. Only the left and the pivot have the entry that is committed last. */
export const LOG_CHANGES: Readonly<Record<string, readonly Move[]>> = {
  'replaces an entry, so that its log keeps its length': [...withStaleEntries(1), REPLICATE],
  'replaces entries, so that its log gets shorter': [...withStaleEntries(3), REPLICATE],
  'replaces an entry, and appends another': [...withStaleEntries(1), 'write left nobody', REPLICATE],
};

export const SNAPSHOT_CHANGES: Readonly<Record<string, readonly Move[]>> = {
  'trims its log': ['flood left quorum', 'flood left quorum'],
  'replaces conflicting entries by a snapshot': [...withStaleEntries(3), ...COMPACT, 'wait left quorum'],
  'appends an entry to a snapshot that it has received': [...COMPACT, 'wait left quorum', REPLICATE],
};

/**
 * Restarts a server right after each change to its log. The majority that follows has no other copy of that change, so it
 * overwrites a committed entry unless the change was saved. No message and no saved state is read for this.
 */
export function restartRuns(features: Features, changes: Readonly<Record<string, readonly Move[]>>): ShortRuns {
  const runOf = ([change, moves]: [string, readonly Move[]]): ShortRun =>
    raftRun(features, 3, async (run) => {
      const { pivot, right } = await playMoves(run, `a follower ${change}, and restarts`, [...moves, 'restart pivot']);
      await run.relyOn([...pivot, ...right]);
      await run.recover();
    });
  return () => Object.entries(changes).map(runOf);
}

/** Plays moves on a healthy group whose leader is on the left. Afterwards, all clocks have their usual speed again. */
async function playMoves(run: RaftRun, what: string, moves: readonly Move[]): Promise<Cast> {
  const { cluster, write } = run;
  const { random, servers } = cluster;
  const leader = await run.commit();
  const cast = castOf(leader, 'left', random.shuffle(cluster.others(leader)));
  run.tell(what);
  await new TwoQuorums(cluster, cast, { random, skewsClocks: true, isPatient: true, write }).play(moves);
  for (const server of servers) if ((server.clock?.rate ?? 1) !== 1) cluster.setClock(server, 1);
  return cast;
}
