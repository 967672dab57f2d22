import { within } from '../../testkit/lab-test/within.ts';
import type { Controller } from '../shardkv1/controller.ts';
import type { Exchange, StepFault } from './every-step.ts';

/** A step is carried out in this time, or it is still on its way. */
const UNDER_WAY_MS = [0, 15] as const;
const SILENCE_MS = [20, 300] as const;
/** The last requests of a controller that was cut off have arrived by then. */
const ARRIVAL_MS = 50;
/** A controller that comes back does whatever it still wants to do in this time. */
const LATE_STEPS_MS = 2_000;

export const answersLost: StepFault = {
  what: 'replies to the controller are briefly lost',
  async happen(exchange) {
    const { cluster, phase, controller } = exchange;
    const letHear = cluster.cut([cluster.configServer, ...cluster.servers], [controller.node]);
    await cluster.elapse(phase.draw('pauseMs', SILENCE_MS));
    letHear();
    return finish(exchange);
  },
};

export const groupsRestart: StepFault = {
  what: 'both groups restart',
  async happen(exchange) {
    await exchange.cluster.elapse(exchange.phase.draw('pauseMs', UNDER_WAY_MS));
    for (const group of exchange.groups) group.restartAll();
    return finish(exchange);
  },
};

export const controllerLost: StepFault = {
  what: 'the controller is partitioned permanently, and another one takes over',
  happen(exchange) {
    exchange.cluster.cutOff(exchange.controller);
    return takeOver(exchange);
  },
};

export const controllerComesBack: StepFault = {
  what: 'the controller is partitioned, and reconnects after another one has taken over and the groups have restarted',
  async happen(exchange) {
    const { cluster, controller, groups, before, config, keys, done, write } = exchange;
    const comeBack = cluster.cutOff(controller);
    const next = await takeOver(exchange);
    // These clerks sleep through the next change, so they ask a former owner that a late step may have revived.
    const sleepers = keys.map((key) => ({ key, clerk: cluster.newClerk() }));
    const read = () => cluster.soon(Promise.all(sleepers.map(({ key, clerk }) => clerk.get(key))));
    await read();
    // The late steps find the shards where they were going, or back where they came from.
    const latest = cluster.random.chance(0.5) ? config : { ...before, num: config.num + 1 };
    if (latest !== config) await cluster.changed(next.changeTo(latest));
    await write();
    for (const group of groups) group.restartAll();
    for (const group of groups) await group.electedLeader();
    comeBack();
    await within(cluster.world, LATE_STEPS_MS, done);
    await cluster.expectConfig(next, latest);
    await read();
    return next;
  },
};

export const rivalAppears: StepFault = {
  what: 'another controller starts, and proposes a different configuration with the same number',
  async happen({ cluster, controller, before, config, done }) {
    const rival = cluster.newController();
    const compete = async () => {
      await rival.initController();
      await rival.changeTo({ ...before, num: config.num, shards: before.shards.toReversed() });
    };
    await cluster.changed(Promise.all([done, compete()]));
    await cluster.changed(controller.initController());
    await cluster.expectConfig(controller, config);
    return controller;
  },
};

/** Waits for the end of a change, while a client uses its shards. */
async function finish({ cluster, controller, config, done, write }: Exchange): Promise<Controller> {
  await Promise.all([cluster.changed(done), write()]);
  await cluster.expectConfig(controller, config);
  return controller;
}

/** Lets a new controller finish the change, or make it if its predecessor had stored nothing yet. */
async function takeOver({ cluster, config }: Exchange): Promise<Controller> {
  await cluster.elapse(ARRIVAL_MS);
  const next = cluster.newController();
  await cluster.changed(next.initController());
  if ((await cluster.changed(next.query())).num < config.num) await cluster.changed(next.changeTo(config));
  await cluster.expectConfig(next, config);
  return next;
}
