import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { TaskKind } from '../../sdk/programs/worker.ts';
import type { Offer } from '../../testkit/servers/playground.ts';
import { JOB_MS, MapReduceCluster } from './cluster.ts';
import { MAPREDUCE_ENTRY } from './entry.ts';

/** The part of a job's time that is kept for finishing it after the scenario. */
const FINISH_MS = 60_000;

export const MAPREDUCE_OFFER: Offer = {
  entry: MAPREDUCE_ENTRY,
  options: [],
  build(world) {
    const cluster = new MapReduceCluster(world, { application: 'wc', nReduce: 10 });
    const { coordinator, workers, tasks } = cluster;
    const crashed = new Set<SimNode>();
    const finished = (node: SimNode, kind: TaskKind): string[] =>
      tasks.finished(kind).flatMap(({ worker, name }) => (worker === node ? name : []));
    return {
      cluster,
      groups: [],
      workers,
      verbs: {
        coordinator,
        worker: () => ({
          node: cluster.launch(),
          get mapped() {
            return finished(this.node, 'map');
          },
          get reduced() {
            return finished(this.node, 'reduce');
          },
        }),
        crash(...given) {
          for (const worker of given) {
            crashed.add(worker);
            cluster.crash(worker);
            // Otherwise the end of the scenario would deliver the report that the worker has died before.
            if (!worker.isAlive) world.network.interceptor.discardFrom(worker.id);
          }
        },
      },
      limitMs: JOB_MS - FINISH_MS,
      before: () => cluster.start(),
      probe: () => cluster.finish(),
      finish: () => cluster.finish(),
      lastingFault: () =>
        coordinator.isAlive && crashed.size === workers.length ? 'the job has no worker' : undefined,
      // Processes also end by themselves.
      counts: () => ({ crashes: crashed.size, operations: tasks.finished().length }),
    };
  },
};
