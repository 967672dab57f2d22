import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { isPaused } from '../../harness/obstacles/majority.ts';
import type { Crashes, LinkChange, Measuring, MessageFilter, Network } from '../../sdk/scenario.ts';
import { idsOf } from '../../testkit/servers/cluster.ts';
import { type Fields, FROM_ZERO } from '../expect-value.ts';
import { Mistake } from '../mistake.ts';
import type { Context } from '../play/context.ts';
import { largestLast } from '../play/scenario-faults.ts';
import { checked, expose, fields, type Kind, nodes, optional, server, servers, type Table } from './expose.ts';
import { simulationVerbs } from './simulation-verbs.ts';

/** A message that is under way when labs ends the faults must leave a wait enough time. */
const DELAY_MAX_MS = 5_000;
const EFFECTS: readonly unknown[] = ['persist', 'send', 'reply', 'apply'];

const isBetween = (least: number, most: number, value: unknown): boolean =>
  typeof value === 'number' && value >= least && value <= most;
const isRange = (value: unknown): boolean =>
  Array.isArray(value) &&
  value.length === 2 &&
  isBetween(0, value[1], value[0]) &&
  isBetween(0, DELAY_MAX_MS, value[1]);
const RANGE = `the least and the most milliseconds, up to ${DELAY_MAX_MS}, such as [20, 60]`;
const PROBABILITY = ['a number from 0 to 1', (value: unknown): boolean => isBetween(0, 1, value)] as const;

const LINK_CHANGE: Fields<LinkChange> = {
  latencyMs: [RANGE, (value) => value === undefined || isRange(value)],
  duplicateProbability: PROBABILITY,
  duplicateDelayMs: [RANGE, isRange],
  holdProbability: PROBABILITY,
  holdDelayMs: [RANGE, isRange],
};

const CRASH_OPTIONS: Fields<{ skip: number; withinMs: number }> = {
  skip: FROM_ZERO,
  withinMs: ['a number of milliseconds', (value) => isBetween(0, Number.MAX_SAFE_INTEGER, value)],
};

const restartable: Kind = (given, scope) => {
  if (scope.context.faults.canRestart) return servers(given, scope);
  throw new Mistake(
    'restart() needs persistence, which this part does not require',
    'move the scenario to a part that does',
  );
};

export const CRASHES: Table<Crashes> = {
  crash: { takesAll: servers },
  crashAfter: {
    takes: [
      server,
      checked("'persist', 'send', 'reply' or 'apply'", (given) => EFFECTS.includes(given)),
      optional(fields(CRASH_OPTIONS)),
    ],
  },
  restart: { takesAll: restartable },
  pause: {
    takesAll: servers,
    gives(_, { context }) {
      // Whoever is looking for the leader must not wait for a paused server.
      for (const call of context.driver.world.pendingCalls)
        if (isPaused(call.node) && call.method === 'getState') call.resolve(undefined);
    },
  },
  resume: { takesAll: servers },
  setClock: { takes: [server, checked('a rate from 0.1 to 10', (given) => isBetween(0.1, 10, given))] },
  sizes: { takes: [server] },
};

export function networkVerbs(context: Context): Omit<Network, keyof Measuring> {
  const { driver, handles, filters, cluster, faults } = context;
  /** The sides of the current partition, the largest one last. */
  let sides: SimNode[][] = [];
  // The labs let a deposed leader keep a clerk waiting until the partition heals, so no clerk meets one unless it is named.
  driver.world.observers.add({
    onBoot(node) {
      if (sides.length < 2 || sides.flat().includes(node)) return;
      cluster.faults.inject({
        kind: 'isolate',
        node: node.id,
        from: idsOf(sides.slice(0, -1).flat()),
        isPartial: true,
      });
    },
  });
  const withClerks: Kind = (given) => {
    const named = (given as unknown[]).map((side) => handles.nodesOf(side));
    sides = allSides(named, faults.groups.flat());
    sides.at(-1)?.push(...cluster.others(...sides.flat()));
    return sides;
  };
  return {
    ...simulationVerbs(context, () => faults.describeCrashes()),
    ...expose<Pick<Network, 'partition' | 'changeLinks'>>(context, cluster, {
      partition: { takesAll: withClerks },
      changeLinks: { takes: [fields(LINK_CHANGE), optional(nodes), optional(nodes)] },
    }),
    drop: driver.action((given: MessageFilter) => {
      const filter = filters.add('drop', given);
      return driver.strict('the result of drop()', {
        messages: filter.messages,
        stop: driver.action(() => filter.end()),
        deliver: driver.action(() => {
          if (given.kind === 'reply')
            throw new Mistake('a dropped reply cannot be delivered, because its call has failed', 'use hold() instead');
          filter.end();
          filter.deliverFailed();
        }),
      });
    }),
    heal: driver.action(() => {
      if (sides.length > 0) cluster.connectAll();
      sides = [];
      faults.repairLinks();
      filters.endAll();
    }),
  };
}

function allSides(sides: SimNode[][], servers: readonly SimNode[]): SimNode[][] {
  const named = sides.flat();
  if (sides.length === 0) throw new Mistake('partition() has no side', 'name one, as in partition([leader])');
  const twice = named.find((node, at) => named.indexOf(node) !== at);
  if (twice !== undefined) throw new Mistake(`partition() names ${twice.spec.name} twice`);
  const rest = servers.filter((server) => !named.includes(server));
  return largestLast(
    [...sides, rest].filter(({ length }) => length > 0),
    servers,
  );
}
