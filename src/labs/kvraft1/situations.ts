import { knownOutcome } from '../../contract/kvsrv.ts';
import { linearizability } from '../../contract/services.ts';
import { situation } from '../../testkit/fault-points/situation.ts';
import { AROUND_CONFIRMATION } from '../../testkit/key-value/read-around-confirmation.ts';
import { certainRefusal } from '../../testkit/key-value/versioned/certain-refusal.ts';
import type { ShortRuns } from '../../testkit/lab-test/lab-test.ts';
import { type Disturbances, disturbUnderLoad } from './disturb-under-load.ts';
import { KVRAFT1 } from './lab.ts';

/** The course's clients have finished before its tests partition or crash the servers. These clients have not. */
function underLoad(maxRaftState: number): ShortRuns[] {
  const run = (what: string, options: Disturbances & { isUnreliable?: boolean }) =>
    situation(KVRAFT1, {
      ...options,
      what: `clients put and get in bursts, while ${what}`,
      property: linearizability,
      servers: 5,
      maxRaftState,
      minimum: { operations: options.clients },
      run: ({ cluster }) => disturbUnderLoad(cluster, options),
    });
  return [
    run('the servers are partitioned', { clients: 5, partitions: true }),
    run('the servers crash', { clients: 5, crashes: true }),
    run('messages are lost, and the servers crash and are partitioned', {
      clients: 8,
      keys: 4,
      crashes: true,
      partitions: true,
      isUnreliable: true,
    }),
  ];
}

/** The scripted short runs of the part without snapshots. */
export const SERVICE_SITUATIONS: readonly ShortRuns[] = [
  situation(KVRAFT1, AROUND_CONFIRMATION),
  situation(KVRAFT1, {
    what: 'a client sends a put with a stale version, on a network without faults',
    property: knownOutcome,
    servers: 3,
    minimum: { operations: 1 },
    run: ({ cluster }) => certainRefusal(cluster),
  }),
  ...underLoad(-1),
];

/** Those of the part with snapshots. */
export const SNAPSHOT_SITUATIONS: readonly ShortRuns[] = underLoad(1_000);
