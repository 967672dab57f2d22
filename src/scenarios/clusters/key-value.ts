import { KvappendCluster } from '../../labs/kvappend/cluster.ts';
import { KvCluster } from '../../labs/kvraft/cluster.ts';
import { Kvraft1Cluster } from '../../labs/kvraft1/cluster.ts';
import { KvsrvCluster } from '../../labs/kvsrv/cluster.ts';
import type { KvServer, KvCluster as KvVerbs, Parts } from '../../sdk/scenario.ts';
import type { OneServer } from '../../testkit/key-value/one-server.ts';
import type { AnyGroup, ServiceGroupOptions } from '../../testkit/key-value/service-group.ts';
import { lagOf } from '../../testkit/servers/lag.ts';
import { Context, type Setup, type Shape } from '../play/context.ts';
import type { Driver } from '../play/driver.ts';
import { plainClerk, type Service, versionedClerk } from './clerks.ts';
import { crashVerbs, networkVerbs } from './fault-verbs.ts';
import { groupVerbs } from './group-verbs.ts';

type NewClerk<Client> = (context: Context) => Client;

export function kvraft(driver: Driver, options: ServiceGroupOptions): Setup<Parts['kvraft/service']> {
  const cluster = new KvCluster(driver.world, options);
  return replicated(driver, cluster, (context) => plainClerk(context, cluster, cluster.clerk()));
}

export function kvraft1(driver: Driver, options: ServiceGroupOptions): Setup<Parts['kvraft1/service']> {
  const cluster = new Kvraft1Cluster(driver.world, options);
  return replicated(driver, cluster, (context) => versionedClerk(context, cluster, cluster.clerk()));
}

export function kvsrv(driver: Driver, shape: Shape): Setup<Parts['kvsrv']> {
  const cluster = new KvsrvCluster(driver.world, shape);
  return single(driver, cluster, (context) => versionedClerk(context, cluster, cluster.clerk()));
}

export function kvappend(driver: Driver, shape: Shape): Setup<Parts['kvappend']> {
  const cluster = new KvappendCluster(driver.world, shape);
  return single(driver, cluster, (context) => {
    const { node } = cluster.clerk();
    return plainClerk(context, cluster, {
      node,
      get: (key) => cluster.performWithoutLimit(node, { op: 'get', key }),
      put: async (key, value) => void (await cluster.performWithoutLimit(node, { op: 'put', key, value })),
      append: (key, value) => cluster.performWithoutLimit(node, { op: 'append', key, value }),
    });
  });
}

function replicated<Client>(driver: Driver, cluster: AnyGroup, newClerk: NewClerk<Client>): Setup<KvVerbs<Client>> {
  const context = new Context(driver, cluster, [cluster.servers]);
  const verbs = {
    ...networkVerbs(context),
    ...crashVerbs(context, cluster.servers),
    ...groupVerbs(context, cluster),
    clerk: driver.action(() => newClerk(context)),
  };
  return { verbs, ...historyChecks(context, cluster), lag: () => lagOf(cluster) };
}

function single<Client>(
  driver: Driver,
  cluster: OneServer & Service,
  newClerk: NewClerk<Client>,
): Setup<KvServer<Client>> {
  const context = new Context(driver, cluster, [[cluster.server]]);
  const verbs = {
    ...networkVerbs(context),
    server: context.handles.of(cluster.server),
    clerk: driver.action(() => newClerk(context)),
  };
  return { verbs, ...historyChecks(context, cluster) };
}

export function historyChecks(
  context: Context,
  service: Service,
): Pick<Setup<never>, 'context' | 'probe' | 'judge' | 'stats'> {
  const { faults, cluster } = context;
  return {
    context,
    probe: () => service.soon(service.clerk().get('probe')),
    judge: () => service.expectLinearizable(),
    stats: () => ({
      peers: faults.groups.flat().length,
      commits: service.history.completed,
      faults: cluster.faults.schedule,
    }),
  };
}
