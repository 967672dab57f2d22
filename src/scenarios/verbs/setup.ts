import type { Measure } from '../../testkit/lab-test/measure.ts';
import type { Playground } from '../../testkit/servers/playground.ts';
import { Mistake } from '../mistake.ts';
import { Context, type Setup } from '../play/context.ts';
import type { Driver } from '../play/driver.ts';
import { brokenScenario } from '../play/verdicts.ts';
import { expose } from './expose.ts';
import { CRASHES, networkVerbs } from './fault-verbs.ts';
import { groupVerbs, OWN_VERBS, shardVerbs, storeVerbs } from './lab-verbs.ts';
import { measureVerbs } from './measure-verbs.ts';
import { simulationVerbs } from './simulation-verbs.ts';

/** Offers a scenario the verbs of one of our labs. */
export function setupOf(driver: Driver, playground: Playground): Setup {
  const { cluster, groups, crashable, isVolatile, group, store, shards, verbs = {}, finish, lastingFault } = playground;
  const context = new Context(driver, cluster, groups);
  context.faults.canRestart = !isVolatile;
  const measures: Measure[] = [];
  return {
    ...playground,
    context,
    verbs: {
      ...(lastingFault ? simulationVerbs(context, lastingFault) : networkVerbs(context)),
      ...measureVerbs(context, measures),
      ...(crashable && expose(context, context.cluster, CRASHES, crashable)),
      ...(group && groupVerbs(context, group)),
      ...(store && storeVerbs(context, store)),
      ...(shards && shardVerbs(context, shards)),
      ...expose(context, verbs, OWN_VERBS, playground.workers ?? crashable),
    },
    async after() {
      if (finish === undefined) return;
      context.filters.endAll();
      const fault = lastingFault?.();
      if (fault !== undefined) throw brokenScenario(new Mistake(`it ends while ${fault}`, 'start one with worker()'));
      await finish();
    },
    stats() {
      const { commits, operations = commits ?? 0 } = playground.counts();
      const stats = cluster.statsWith(groups.flat().length || cluster.nodes.length, operations);
      return { ...stats, ...(measures.length > 0 && { measures }) };
    },
  };
}
