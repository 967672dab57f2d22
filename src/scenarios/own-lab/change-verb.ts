import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { within } from '../../testkit/lab-test/within.ts';
import { ANSWER_MS } from '../../testkit/servers/await-answer.ts';
import type { Context } from '../play/context.ts';
import type { Call } from '../play/driver.ts';
import { duration } from '../verbs/simulation-verbs.ts';
import type { OwnCluster } from './cluster.ts';

/** `cluster.nextChange(servers?, withinMs?)`. */
export function changeVerb({ driver, handles }: Context, { world, servers, changes }: OwnCluster): unknown {
  async function next(_: Call, given?: unknown, withinMs: number = ANSWER_MS): Promise<SimNode | undefined> {
    const watched = given === undefined ? servers : handles.nodesOf([given].flat(), 'server', servers);
    const { promise, resolve } = Promise.withResolvers<SimNode>();
    const listener = (node: SimNode): void => {
      if (!watched.includes(node)) return;
      resolve(node);
      world.wakeDriver();
    };
    const changed = within(world, duration(withinMs), promise);
    changes.listeners.add(listener);
    return changed.finally(() => changes.listeners.delete(listener));
  }

  return driver.wait('nextChange', next, (node) => node && handles.of(node));
}
