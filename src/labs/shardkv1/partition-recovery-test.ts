import { linearizability } from '../key-value/properties.ts';
import { workUntil } from '../key-value/versioned/work-until.ts';
import { background } from '../lab-test/background.ts';
import type { LabTest } from '../lab-test/lab-test.ts';
import type { KnownValues, Shardkv1Cluster } from './cluster.ts';
import type { Controller } from './controller.ts';
import { defineShardkv1Test } from './define-shardkv1-test.ts';
import { loseController } from './lost-controller.ts';

const KEYS = 60;
/** The controller that comes back does whatever it still wants to do in this time. */
const LATE_STEPS_MS = 2_000;
const CLIENTS = 5;

export interface PartitionRecoveryOptions {
  name: string;
  title: string;
  turns: number;
  isUnreliable?: boolean;
  hasClerks?: boolean;
}

/** Controllers are cut off in the middle of a change, and come back when another one has finished it. */
export function partitionRecoveryTest(options: PartitionRecoveryOptions): LabTest {
  const { turns, hasClerks = false } = options;
  return defineShardkv1Test({
    ...options,
    property: linearizability,
    groups: 2,
    faults: [
      'controller partitioned in the middle of a configuration change, and reconnected after another controller has finished it',
    ],
    minimum: {
      operations: (1 + turns) * KEYS + (hasClerks ? 20 * CLIENTS : 0),
      faults: { isolate: turns, reconnect: turns, crash: 3 * turns },
    },
    async run({ cluster, controller }) {
      const values = await cluster.putAll(KEYS);
      await loseControllers(cluster, { controller, values, gid: 2, turns, hasClerks });
    },
  });
}

interface Losses {
  controller: Controller;
  values: KnownValues;
  /** The group that joins group 1 and leaves it. It does not run yet. */
  gid: number;
  turns: number;
  hasClerks: boolean;
}

/** @throws PropertyViolated when a controller that comes back changes the configuration or a value. */
export async function loseControllers(cluster: Shardkv1Cluster, losses: Losses): Promise<void> {
  const { controller, values, gid, turns, hasClerks } = losses;
  cluster.start(gid);
  let isOver = false;
  const clerks = Array.from({ length: hasClerks ? CLIENTS : 0 }, () => cluster.newClerk());
  const keys = Array.from({ length: 24 }, (_, i) => `shared ${i}`);
  const work = background(workUntil(cluster, clerks, { keys, isOver: () => isOver, pauseMs: [0, 200] }));
  let current = controller;
  for (let turn = 0; turn < turns; turn++) {
    const { next, comeBack } = await loseController(cluster, current, { turn, gid });
    const config = await cluster.changed(next.query());
    comeBack();
    await cluster.elapse(LATE_STEPS_MS);
    await cluster.expectConfig(next, config);
    await cluster.expectAll(values);
    current = next;
  }
  isOver = true;
  await cluster.soon(work);
}
