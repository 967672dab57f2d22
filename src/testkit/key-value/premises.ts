import { noMinorityProgress, snapshotsAreTaken } from '../contract/replicated.ts';
import { background } from '../lab-test/background.ts';
import type { FinalPhase } from '../lab-test/final-phase.ts';
import { within } from '../lab-test/within.ts';
import type { ServerGroup } from '../servers/server-group.ts';
import { lastCall } from './last-call.ts';
import { type AnyGroup, ELECTION_MS } from './service-group.ts';
import { isTrimmed } from './sizes.ts';

/** So many entries exceed every test's `maxRaftState`, however well they are encoded. */
const FILLERS_MAX = 400;
/** A server may look at the size of its log only when it applies an entry, or only now and then. */
const TRIMMING = { entries: 10, pauseMs: 500 };
/** A clerk has asked every server by then, in most designs. */
const SILENCE_MS = 1_000;

/**
 * Waits for the servers that the final phase has just reconnected. They may depose the leader, and the course lets a request wait
 * at a deposed leader until another client writes.
 */
export function settle(group: ServerGroup): Promise<void> {
  return group.sleep(2 * ELECTION_MS);
}

/**
 * Ends a test of snapshots. Its scenario may have written too little for one, so the log is filled if there is none yet.
 *
 * @param write adds an entry to the log.
 * @throws PropertyViolated if no server takes a snapshot even then.
 */
export async function expectSnapshot(
  group: ServerGroup & { maxRaftState: number },
  phase: FinalPhase,
  write: () => Promise<unknown>,
): Promise<void> {
  const { maxRaftState, servers } = group;
  const lacksSnapshot = () => servers.every(({ disk }) => disk.snapshot === '');
  if (maxRaftState <= 0 || !lacksSnapshot()) return;
  phase.stage('no server has a snapshot yet, so the test fills the log');
  await settle(group);
  for (let entry = 0; entry < FILLERS_MAX && lacksSnapshot() && isTrimmed(group); entry++) await write();
  for (let entry = 0; entry < TRIMMING.entries && lacksSnapshot(); entry++) {
    await write();
    await group.sleep(TRIMMING.pauseMs);
  }
  if (!lacksSnapshot()) return;
  group.fail(snapshotsAreTaken, {
    kind: 'no-snapshot',
    nodes: servers.map(({ spec }) => spec.name),
    stateBytes: Math.max(...servers.map(({ disk }) => disk.stateSizeBytes)),
    maxRaftState,
  });
}

/**
 * Ends a test of a replicated service in which no entry was seen. Either its Raft is outside the lab's own module, or it does
 * not use Raft: a clerk that writes to every server also survives the loss of a minority.
 *
 * @throws PropertyViolated if a write completes while no server reaches another.
 */
export async function expectConsensus(group: AnyGroup, phase: FinalPhase): Promise<void> {
  if (group.log.isObserving || group.servers.length < 2) return;
  phase.stage('a client writes while no server reaches another');
  group.separate(...group.servers);
  const clerk = group.clerk();
  const write = background(group.create(clerk, 'without a majority', 'x').then(() => true));
  if (await within(group.world, SILENCE_MS, write)) {
    group.fail(noMinorityProgress, {
      kind: 'returned-without-majority',
      ...lastCall(group, clerk),
    });
  }
}
