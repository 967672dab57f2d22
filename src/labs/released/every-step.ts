import { known } from '../../base/assert.ts';
import type { Rpc } from '../../harness/network/rpc.ts';
import { key2shard, type ShardConfig } from '../../sdk/shardkv1.ts';
import { EVERYDAY_TEXTS } from '../../testkit/key-value/everyday-texts.ts';
import { background } from '../../testkit/lab-test/background.ts';
import type { FinalPhase } from '../../testkit/lab-test/final-phase.ts';
import type { ServerGroup } from '../../testkit/servers/server-group.ts';
import type { Shardkv1Cluster } from '../shardkv1/cluster.ts';
import type { Controller } from '../shardkv1/controller.ts';

const MAX_RAFT_STATE = 1_000;
/** Two values of this length make a group take a snapshot. */
const VALUE_CHARS = [600, 1_200] as const;
/** A change of two shards has about ten steps. A controller that numbers its requests seems to have many more. */
const STEPS_MAX = 14;

/** A change in which two groups exchange a shard each. */
export interface Exchange {
  cluster: Shardkv1Cluster;
  phase: FinalPhase;
  controller: Controller;
  groups: readonly ServerGroup[];
  /** The configurations before and after the change. */
  before: ShardConfig;
  config: ShardConfig;
  /** A key of each of the two shards. */
  keys: readonly string[];
  /** Resolves when the controller has returned from the change. */
  done: Promise<void>;
  /** Reads and writes both shards, until their groups have new snapshots. */
  write(): Promise<void>;
}

/** The two groups when all changes with faults are over. */
export interface AfterStepFaults extends Pick<Exchange, 'cluster' | 'phase' | 'controller' | 'write'> {
  /** Lets the groups exchange the two shards once more. */
  exchange(): Promise<void>;
}

/** Something that happens in the middle of a change. */
export interface StepFault {
  /** A clause for the student: `the controller is cut off`. */
  what: string;
  /** Lets it happen, and sees the change to its end. @returns the controller that makes the next change. */
  happen(exchange: Exchange): Promise<Controller>;
}

/**
 * Makes a final phase that repeats a change, with a fault at its first step, then at its second one, and so on. A step is
 * a request that the controller has not sent before, whatever a submission calls its requests.
 */
export function atEveryStep(
  { what, happen }: StepFault,
  afterwards?: (groups: AfterStepFaults) => Promise<void>,
): (cluster: Shardkv1Cluster, phase: FinalPhase) => Promise<void> {
  return async (cluster, phase) => {
    phase.stage('all shards move to two new groups, which take snapshots');
    const gids = [cluster.addGroup(MAX_RAFT_STATE), cluster.addGroup(MAX_RAFT_STATE)];
    const groups = gids.map((gid) => cluster.group(gid));
    let controller = await moveEverything(cluster, gids);
    const clerk = cluster.newClerk();
    const { shards } = await cluster.changed(controller.query());
    const keys = gids.map((gid) => keyAt(cluster, shards, gid));
    let writes = 0;
    const write = async () => {
      for (const key of [...keys, ...keys]) {
        const value = `${writes++} ${cluster.random.pick(EVERYDAY_TEXTS)}`.padEnd(
          phase.draw('chars', VALUE_CHARS),
          '.',
        );
        await cluster.soon(clerk.overwrite(key, value));
      }
      cluster.expectLinearizable();
    };
    await write();
    for (let step = 1; step <= STEPS_MAX; step++) {
      const before = await cluster.changed(controller.query());
      const config = exchanged(before, keys, gids);
      const reached = untilStep(cluster, controller, step);
      const done = background(controller.changeTo(config));
      const request = await cluster.changed(Promise.race([reached, done]));
      if (!request) break;
      phase.stage(`at the controller’s RPC ${step} of a configuration change (${request.method}), ${what}`);
      controller = await happen({ cluster, phase, controller, groups, before, config, keys, done, write });
      await write();
    }
    await write();
    const exchange = async () => {
      const config = exchanged(await cluster.changed(controller.query()), keys, gids);
      await cluster.changed(controller.changeTo(config));
    };
    await afterwards?.({ cluster, phase, controller, write, exchange });
  };
}

/** @returns a controller that knows the groups. */
async function moveEverything(cluster: Shardkv1Cluster, gids: readonly number[]): Promise<Controller> {
  const controller = cluster.newController();
  await cluster.changed(controller.initController());
  await cluster.changed(controller.join(...gids));
  const former = [...cluster.groups.keys()].filter((gid) => !gids.includes(gid));
  await cluster.expectConfig(controller, await cluster.changed(controller.leave(...former)));
  return controller;
}

/** A key in one of a group's shards. */
function keyAt(cluster: Shardkv1Cluster, shards: readonly number[], gid: number): string {
  const keys = EVERYDAY_TEXTS.flatMap((text) => [text, `${text}/1`, `${text}/2`]).filter((key) => /^[ -~]+$/.test(key));
  const own = keys.filter((key) => shards[key2shard(key)] === gid);
  return cluster.random.pick(own.length > 0 ? own : keys);
}

/** The next configuration, in which the shards of these keys are at the other one of two groups. */
function exchanged(
  { num, shards, groups }: ShardConfig,
  keys: readonly string[],
  gids: readonly number[],
): ShardConfig {
  const moving = keys.map(key2shard);
  const other = (gid: number) =>
    known(
      gids.find((each) => each !== gid),
      'second group',
    );
  return { num: num + 1, groups, shards: shards.map((gid, shard) => (moving.includes(shard) ? other(gid) : gid)) };
}

/** Resolves when a step has left the controller, before it arrives. */
function untilStep({ world }: Shardkv1Cluster, { node }: Controller, step: number): Promise<Rpc> {
  const seen = new Set<string>();
  return new Promise((resolve) => {
    world.observers.add({
      onSend(rpc) {
        if (rpc.from !== node || seen.size === step) return;
        if (seen.add(`${rpc.method} ${rpc.args}`).size < step) return;
        resolve(rpc);
        world.wakeDriver();
      },
    });
  });
}
