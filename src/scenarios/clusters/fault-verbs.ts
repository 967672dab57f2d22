import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Crashes, MessageFilter, Network } from '../../sdk/scenario.ts';
import { idsOf } from '../../testkit/servers/cluster.ts';
import { Mistake } from '../mistake.ts';
import type { Context } from '../play/context.ts';
import { simulationVerbs } from './simulation-verbs.ts';

export function networkVerbs(context: Context): Network {
  const { driver, handles, filters } = context;
  const { faults } = context.cluster;
  const servers = context.groups.flat();
  const { nodes, observers } = driver.world;
  /** The sides of the current partition, the largest one last. */
  let sides: SimNode[][] = [];
  // The labs let a deposed leader keep a clerk waiting until the partition heals, so no clerk meets one unless it is named.
  observers.add({
    onBoot(node) {
      if (sides.length < 2 || sides.flat().includes(node)) return;
      faults.inject({ kind: 'isolate', node: node.id, from: idsOf(sides.slice(0, -1).flat()) });
    },
  });
  const obstacle = (): string | undefined =>
    context.lackOfMajority() ?? context.groups.map((group) => context.obstacleInGroup(group)).find(Boolean);
  return {
    ...simulationVerbs(context, obstacle),
    drop: driver.action((filter: MessageFilter) => {
      const { messages, end } = filters.add('drop', filter);
      return driver.strict('the result of drop()', { messages, stop: driver.action(end) });
    }),
    partition: driver.action((...given: unknown[]) => {
      sides = allSides(
        given.map((side) => handles.nodesOf(side)),
        servers,
      );
      sides.at(-1)?.push(...nodes.filter((node) => !sides.flat().includes(node)));
      faults.inject({ kind: 'partition', groups: sides.map(idsOf) });
    }),
    heal: driver.action(() => {
      if (sides.length > 0) faults.inject({ kind: 'partition', groups: [idsOf(nodes)] });
      sides = [];
      filters.endAll();
    }),
  };
}

function allSides(sides: SimNode[][], servers: readonly SimNode[]): SimNode[][] {
  const named = sides.flat();
  if (named.length === 0) throw new Mistake('partition() has no side', 'name one, as in partition([leader])');
  const twice = named.find((node, at) => named.indexOf(node) !== at);
  if (twice !== undefined) throw new Mistake(`partition() names ${twice.spec.name} twice`);
  const rest = servers.filter((server) => !named.includes(server));
  const sizeOf = (side: readonly SimNode[]): number => side.filter((node) => servers.includes(node)).length;
  return (rest.length === 0 ? sides : [...sides, rest]).toSorted((a, b) => sizeOf(a) - sizeOf(b));
}

/** @param servers those that have a disk. */
export function crashVerbs({ driver, handles, cluster }: Context, servers: readonly SimNode[]): Crashes {
  const verb = (kind: keyof Crashes) =>
    driver.action((...given: unknown[]) => {
      for (const { id } of handles.nodesOf(given, 'server', servers)) cluster.faults.inject({ kind, node: id });
    });
  return { crash: verb('crash'), restart: verb('restart') };
}
