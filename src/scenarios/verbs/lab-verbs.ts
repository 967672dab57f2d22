import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { isPaused } from '../../harness/obstacles/majority.ts';
import type { Clerk, ShardedCluster } from '../../sdk/scenario.ts';
import { VersionedClerk } from '../../testkit/key-value/versioned/versioned-clerk.ts';
import type { OwnVerbs, Shards, Store } from '../../testkit/servers/playground.ts';
import { ServerGroup } from '../../testkit/servers/server-group.ts';
import { expectValue } from '../expect-value.ts';
import { Mistake } from '../mistake.ts';
import type { Context } from '../play/context.ts';
import type { Call } from '../play/driver.ts';
import { failedAssertion } from '../play/verdicts.ts';
import {
  awakeServer,
  checked,
  expose,
  type Kind,
  optional,
  server,
  servers,
  type Table,
  text,
  type Verb,
} from './expose.ts';

/** A short history is checked after each operation, so that a failure names the line with the wrong result. */
export const CHECKED_OPERATIONS = 50;

const version = checked(
  'the key’s version, or 0 for a new key',
  (given) => Number.isSafeInteger(given) && Number(given) >= 0,
);

const someServers: Kind = (given, scope) => {
  expectValue(!Array.isArray(given) || given.length > 0, 'at least one server', given);
  return servers(given, scope);
};

const atOnce: Verb['waits'] = (begin) => begin();

/** The verbs that only some labs have. */
export const OWN_VERBS: Table<OwnVerbs> = {
  servers: {},
  server: {},
  coordinator: {},
  others: { takesAll: (given, scope) => (given as unknown[]).map((each) => server(each, scope)) },
  leader: {
    waits: async (begin, { context: { waits, faults }, call, servers }) =>
      await waits.patiently(call, { attempt: begin(), lastingFault: () => faults.lackOfMajority([], [servers]) }),
  },
  state: { takes: [server], waits: atOnce },
  submit: { takes: [awakeServer, text('command')], waits: atOnce },
  agree: {
    takes: [text('command'), optional(someServers)],
    waits: (begin, { context: { waits, faults }, call, args: [, named] }) =>
      waits.patiently(call, { attempt: begin(), lastingFault: () => faults.lackOfMajority(named) }),
  },
  applied: { takes: [server] },
  worker: {
    gives: (worker: ReturnType<Required<OwnVerbs>['worker']>, { context }) =>
      context.handles.add(worker.node, {
        get mapped() {
          return worker.mapped;
        },
        get reduced() {
          return worker.reduced;
        },
      }),
  },
  crash: {
    takesAll: (given, scope) => scope.context.handles.nodesOf(given, 'worker', scope.servers),
  },
};

export function groupVerbs(context: Context, group: ServerGroup): object {
  group.isFiltered = () => context.filters.active.some((filter) => filter.coversAny(group.world.nodes));
  const verbs: OwnVerbs = {
    servers: group.servers,
    others: (...excluded) => group.others(...excluded),
    leader: () => () => group.leader(),
    async state(node) {
      // A paused server cannot answer, but its state is still the one that it showed last.
      const state = (isPaused(node) ? undefined : await group.state(node)) ?? group.watch.roleOf(node);
      if (state !== undefined) return { term: state.term, isLeader: state.isLeader };
      const [why, hint] = isPaused(node) ? ['paused', 'resume it first'] : ['down', 'check isRunning first'];
      throw new Mistake(`state() asks ${node.spec.name}, which is ${why}`, hint);
    },
  };
  return expose(context, verbs, OWN_VERBS, group.servers);
}

export function storeVerbs(context: Context, store: Store): { clerk(): Clerk } {
  const gives = (clerk: { node: SimNode }): Clerk => {
    const exclusively = oneAtATime(clerk.node.spec.name);
    const waits: Verb['waits'] = (begin, { call }) =>
      exclusively(call, async () => {
        const answer = begin();
        const result = await context.waits.patiently(call, { attempt: () => store.soon(answer) });
        if (store.history.completed <= CHECKED_OPERATIONS) store.expectLinearizable();
        return result;
      });
    const write = [text('key'), text('value')];
    const table = {
      get: { takes: [text('key')], waits },
      put: { takes: clerk instanceof VersionedClerk ? [...write, version] : write, waits },
      append: { takes: write, waits },
    };
    return context.handles.add(clerk.node, expose<Pick<Clerk, keyof typeof table>>(context, clerk, table));
  };
  return expose<{ clerk(): Clerk }>(context, store, { clerk: { gives } });
}

type ShardVerbs = Pick<ShardedCluster<Clerk, unknown>, 'groups' | 'controller' | 'join' | 'leave' | 'ownerOf'>;

export function shardVerbs(context: Context, shards: Shards): ShardVerbs {
  const { handles, driver } = context;
  const groups = new Map(
    [...shards.groups].map(([gid, group]) => [gid, handles.named(`group ${gid}`, groupVerbs(context, group))]),
  );
  const members = new Set([...groups.keys()].slice(0, 1));
  const exclusively = oneAtATime('the controller’s client');
  const changed: Kind = (given, { verb }) => {
    expectValue(Array.isArray(given) && given.length > 0, 'at least one group', given);
    const gids = given.map((group) => {
      const gid = [...groups.keys()].find((each) => groups.get(each) === group);
      expectValue(gid !== undefined, 'one of the cluster’s groups', group);
      expectValue(
        members.has(gid) === (verb === 'leave'),
        `a group that has ${verb === 'join' ? 'not ' : ''}joined`,
        group,
      );
      if (!members.delete(gid)) members.add(gid);
      return gid;
    });
    if (members.size === 0) throw new Mistake('the last group cannot leave', 'let another group join first');
    return gids;
  };
  const waits: Verb['waits'] = (begin, { call }) =>
    exclusively(call, () => {
      const answer = begin();
      const wait = { attempt: () => shards.soon(answer) };
      return shards.hasOwnLimit ? context.waits.once(call, wait, answer) : context.waits.patiently(call, wait);
    });
  const change = { takesAll: changed, waits, gives: () => undefined };
  return expose<ShardVerbs>(context, shards, {
    groups: { gives: () => Object.freeze([...groups.values()]) },
    controller: {
      gives: (it) =>
        it instanceof ServerGroup ? handles.named('the controller', groupVerbs(context, it)) : handles.of(it),
    },
    join: change,
    leave: change,
    ownerOf: {
      takes: [text('key')],
      async waits(begin, scope) {
        const gid = await waits(begin, scope);
        if (groups.has(Number(gid))) return gid;
        const message = `the configuration assigns ${JSON.stringify(scope.args[0])} to no group`;
        throw failedAssertion(driver.world, { message, expected: 'a group that has joined', actual: `gid ${gid}` });
      },
      gives: (gid) => groups.get(Number(gid)),
    },
  });
}

/** The labs let a solution assume that a client has only one operation in progress. */
export function oneAtATime(client: string): <Result>(call: Call, operation: () => Promise<Result>) => Promise<Result> {
  let busyWith: string | undefined;
  return (call, operation) => {
    if (busyWith !== undefined)
      throw new Mistake(
        `${client} is still busy with ${busyWith}()`,
        'await that call first: a client does one operation at a time',
      );
    busyWith = call.verb;
    return operation().finally(() => {
      busyWith = undefined;
    });
  };
}
