import type { RandomStream } from '../../base/random.ts';
import type { Interception } from '../../harness/network/interceptor.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Cluster } from '../servers/cluster.ts';
import type { ServerGroup } from '../servers/server-group.ts';
import { someOf } from './draws.ts';
import type { Trigger, Triggers } from './triggers.ts';

/** The target of one fault. */
export interface Aim {
  cluster: Cluster;
  random: RandomStream;
  triggers: Triggers;
  /** Undefined if the fault comes at a random time. */
  trigger: Trigger | undefined;
  /** A server: mostly the one of the trigger, or a leader. */
  node: SimNode;
  /** The node's Raft group; undefined for a single server. */
  group: ServerGroup | undefined;
  /** The other servers of the node's group. */
  peers: readonly SimNode[];
  /** The clients, and the servers outside the node's group. */
  outsiders: readonly SimNode[];
}

/** Begins a fault. @returns the function that ends it; nothing if it needs no end. */
export type SearchFault = (aim: Aim) => (() => void) | undefined;

/** A crash point that has not been reached by then is given up. */
export const CRASH_POINT_MS = 200;

/** Faults after which a Raft group elects another leader, if they hit the leader. */
export const DEPOSING: Readonly<Record<string, SearchFault>> = {
  isolate: (aim) => aim.cluster.cutBothWays([aim.node], aim.peers),
  'minority partition'(aim) {
    const { random, node, peers } = aim;
    const companions = random.shuffle(peers).slice(0, Math.floor((peers.length - 1) / 2));
    const rest = peers.filter((peer) => !companions.includes(peer));
    return aim.cluster.cutBothWays([node, ...companions], rest);
  },
  'random partition'({ random, node, peers, group }) {
    const side = [node, ...someOf(random, peers).slice(1)];
    group?.partition(side, group.others(...side));
    return () => group?.connectAll();
  },
  'one candidate'({ random, node, peers, group }) {
    // The RPCs of only one server get through, so nobody else can be elected. A stale server is a telling choice.
    const progress = (server: SimNode) => group?.log.progressOf(server)?.index ?? 0;
    const order = random.shuffle(peers);
    if (random.chance(0.6)) order.sort((a, b) => progress(a) - progress(b));
    group?.connectAll();
    group?.mute(node, ...order.slice(1));
    return () => group?.connectAll();
  },
  'no majority': (aim) => {
    const all = [aim.node, ...aim.peers];
    return aim.cluster.cut({ from: all, to: all }).stop;
  },
};

/** Faults that leave a follower behind. */
export const LAGGING: Readonly<Record<string, SearchFault>> = {
  isolate: (aim) => aim.cluster.cutBothWays([aim.node], aim.peers),
  deaf: ({ cluster, node, peers }) => cluster.cut({ from: peers, to: node }).stop,
  unheard: ({ cluster, node, peers }) => cluster.cut({ from: node, to: peers }).stop,
};

/** Faults of the links between a server and its peers. */
export const WITHIN_GROUP: Readonly<Record<string, SearchFault>> = {
  'partial partition': (aim) => aim.cluster.cutBothWays([aim.node], someOf(aim.random, aim.peers)),
  'cannot send': ({ cluster, random, node, peers }) => cluster.cut({ from: node, to: someOf(random, peers) }).stop,
  'cannot receive': ({ cluster, random, node, peers }) =>
    cluster.cut({ from: random.chance(0.5) ? peers : someOf(random, peers), to: node }).stop,
  'slow link': (aim) => slowDown(aim, someOf(aim.random, aim.peers)),
};

/** Faults of the links between a server, or its whole group, and clients or other groups. */
export const TO_OUTSIDERS: Readonly<Record<string, SearchFault>> = {
  unreachable: (aim) => aim.cluster.cutBothWays(side(aim), someOf(aim.random, aim.outsiders)),
  'replies lost': (aim) => aim.cluster.cut({ from: side(aim), to: someOf(aim.random, aim.outsiders) }).stop,
  'slow outside link': (aim) => slowDown(aim, someOf(aim.random, aim.outsiders)),
};

/** Faults of single messages, for an RPC of any name. */
export const OF_MESSAGES: Readonly<Record<string, SearchFault>> = {
  'drop requests': intercepting('drop', 'request'),
  'drop replies': intercepting('drop', 'reply'),
  'delay requests': intercepting('delay', 'request'),
  'delay replies': intercepting('delay', 'reply'),
};

export const DUPLICATING: Readonly<Record<string, SearchFault>> = {
  'duplicate requests': intercepting('duplicate', 'request'),
};

/** Faults of servers that persist their state. The nemesis restarts the crashed ones. */
export const CRASHING: Readonly<Record<string, SearchFault>> = {
  crash: ({ group, node }) => void group?.crash(node),
  restart: ({ group, node }) => void group?.restart(node),
  'restart several'({ group, random, node, peers }) {
    group?.restart(node, ...(random.chance(0.5) ? peers : someOf(random, peers)));
    return undefined;
  },
  'crash between effects'({ group, random, node }) {
    const after = random.pick(['send', 'reply', 'persist', 'persist', 'apply'] as const);
    group?.crashAfter(node, after, { skip: random.pick([0, 0, 0, 1, 2]), withinMs: CRASH_POINT_MS });
    return undefined;
  },
};

/** The node alone, or with its peers. */
function side({ random, node, peers }: Aim): SimNode[] {
  return random.chance(0.5) ? [node] : [node, ...peers];
}

function slowDown({ cluster, random, node }: Aim, others: readonly SimNode[]): () => void {
  const [from, to] = random.chance(0.5) ? [[node], others] : [others, [node]];
  const mostMs = random.pick([60, 150, 600, 2_000]);
  cluster.changeLinks({ latencyMs: [mostMs / 10, mostMs] }, from, to);
  return () => cluster.changeLinks({ latencyMs: undefined }, from, to);
}

/** Hits the RPC of the trigger and its like, or the next RPCs of some method to or from the node. */
function intercepting(action: Interception['action'], direction: Interception['direction']): SearchFault {
  return ({ cluster, random, triggers, trigger, node, peers, outsiders }) => {
    const all = [node, ...peers, ...outsiders];
    const rpc = random.chance(0.6) ? trigger?.rpc : undefined;
    const method =
      rpc?.method ?? (triggers.methods.length > 0 && random.chance(0.5) ? random.pick(triggers.methods) : undefined);
    const [callers, callees] = rpc
      ? [[rpc.from], random.chance(0.5) ? [rpc.to] : all]
      : random.pick([
          [[node], all],
          [all, [node]],
          [all, all],
        ] as const);
    const count = random.pick([1, 1, 2, 4, 8]);
    cluster.intercept(action, direction, callers, callees, { ...(method !== undefined && { method }), count });
    return undefined;
  };
}
