import type { RandomStream } from '../../base/random.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { reaches } from '../../harness/obstacles/majority.ts';
import type { Cluster } from '../servers/cluster.ts';
import { someOf } from './draws.ts';

/** The nodes that a phase leaves out, and the others. A client that is on neither side reaches all servers. */
export interface Split {
  out: SimNode[];
  rest: SimNode[];
  outClients: SimNode[];
  restClients: SimNode[];
  hasMajority: boolean;
}

/** A way to leave servers out. `links` may run in the middle of a step, and `nodes` runs after it. Each returns its repair. */
export interface Exclusion {
  links?(cluster: Cluster, split: Split): () => void;
  nodes?(cluster: Cluster, split: Split, mortal: readonly SimNode[]): () => void;
}

const PARTITION: Exclusion = {
  links(cluster, { out, rest, outClients, restClients }) {
    const sides = [out.concat(outClients), rest.concat(restClients)];
    cluster.separate(...sides);
    // `labs shrink` may have left the partition out.
    const isInForce = sides.flat().some((node) => out.some((other) => !reaches(cluster.world, other, node)));
    return () => void (isInForce && cluster.separate(sides.flat()));
  },
};

/** Cuts the links to the servers of the same kind, or else to those of other kinds, such as a master. */
function partial(isOfPeers: boolean): Exclusion {
  return {
    links(cluster, split) {
      const lost = split.rest.filter(({ kind }) => (kind === split.out[0]?.kind) === isOfPeers);
      return PARTITION.links!(cluster, { ...split, rest: lost.length > 0 ? lost : split.rest });
    },
  };
}

const RARER_EXCLUSIONS: Readonly<Record<string, Exclusion>> = {
  'from its peers': partial(true),
  'from the other kinds': partial(false),
  deaf: { links: (cluster, { out, rest }) => cluster.cut({ from: rest, to: out }).stop },
  unheard: { links: (cluster, { out, rest }) => cluster.cut({ from: out, to: rest }).stop },
  paused: { nodes: (cluster, { out }) => cluster.pause(...out) },
  crashed: {
    ...PARTITION,
    nodes(cluster, { out }, mortal) {
      const victims = out.filter((node) => mortal.includes(node));
      cluster.crash(...victims);
      return () => cluster.restart(...victims.filter(({ isAlive }) => !isAlive));
    },
  },
};

const FAILOVERS = { wholeShare: 0.05, leaderShare: 0.85, settleMs: 15 };
const FLAPPING = { wholeShare: 0.2, leaderShare: 0.4, settleMs: 0 };
const RACES = { wholeShare: 0.9, leaderShare: 0.4, settleMs: 0 };
const TEMPOS = [FAILOVERS, FAILOVERS, FAILOVERS, FAILOVERS, FLAPPING, FLAPPING, RACES];

/** The faults of one round of handovers, and how often each happens. */
export interface Style {
  /** The share of the phases that leave nobody out. */
  wholeShare: number;
  /** The share of the other phases that leave out the leader. */
  leaderShare: number;
  settleMs: number;
  exclusions: readonly Exclusion[];
  hasUnevenLinks: boolean;
  /** The share of the phases whose last messages are held back. */
  lateShare: number;
  /** The share of the stages at which old messages arrive. */
  oldShare: number;
  /** The share of the new kinds of requests that get old answers. */
  answerShare: number;
  /** The share of the phases in which the clients of the servers that are left out only read. */
  readerShare: number;
  /** The share of the phases from which on some step of the protocol gets stuck. */
  stuckShare: number;
  restartShare: number;
  busyShare: number;
  workShare: number;
  paceMs: number;
}

/** A round has only some kinds of faults, because all of them together keep each other from doing harm. */
export function drawStyle(random: RandomStream, reorders: boolean): Style {
  const tempo = random.pick(TEMPOS);
  const rarer = random.chance(0.6) ? someOf(random, Object.values(RARER_EXCLUSIONS), 3) : [];
  return {
    ...tempo,
    exclusions: [PARTITION, PARTITION, ...rarer],
    hasUnevenLinks: tempo.wholeShare > 0.5 || random.chance(0.25),
    lateShare: reorders ? random.pick([0, 0, 0.2, 0.5]) : 0,
    oldShare: reorders ? random.pick([0, 0, 0.03, 0.1]) : 0,
    answerShare: reorders ? random.pick([0, 0, 0.2, 0.6]) : 0,
    readerShare: random.pick([0, 0.15, 0.5]),
    stuckShare: reorders ? random.pick([0, 0, 0.2, 0.5]) : 0,
    restartShare: random.pick([0, 0, 0.1, 0.4]),
    busyShare: random.pick([0.2, 0.5, 1]),
    workShare: random.pick([0, 0.02, 0.08]),
    paceMs: random.pick([0, 3, 20, 150]),
  };
}
