import { HashPower } from '../../../harness/machine/hash-power.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Deployment } from '../system.ts';

/** Hash power of one honest peer. */
const HASHES_PER_MS = 1_000_000;

export interface Miners {
  /** Number of honest peers, distributed over the sites in turn. */
  peers: number;
  /** A miner that cheats when it is told to: its name, which is that of its program, and its share of all hash power, below 1. */
  adversary?: { name: string; share: number };
  /** Average time between blocks, ms. */
  blockIntervalMs: number;
}

/** Adds peers that mine on a chain with these rules. The adversary is the last one. */
export function addMiners<Rules>(deployment: Deployment, miners: Miners, rules: Rules) {
  const { world } = deployment;
  const { peers: honest, adversary, blockIntervalMs } = miners;
  const power = new HashPower(world);
  world.observers.add(power);
  const workPerBlock = BigInt(Math.round(honest * HASHES_PER_MS * blockIntervalMs));
  const firstTarget = ((1n << 256n) / workPerBlock - 1n).toString(16).padStart(64, '0');
  const chain = { blockIntervalMs, firstTarget, ...rules };
  const first = deployment.nextId;
  const names = Array.from({ length: honest }, (_, i) => `peer ${i}`);
  if (adversary !== undefined) names.push(adversary.name);
  const peers = names.map((name, i): SimNode => {
    const neighbours = neighboursOf(i, names.length).map((peer) => first + peer);
    const share = i < honest ? undefined : adversary?.share;
    const program = share === undefined ? 'peer' : name;
    const node = deployment.addServer(name, program, { neighbours, chain, minerSeed: name }, i);
    power.setPower(node, share === undefined ? HASHES_PER_MS : (share / (1 - share)) * honest * HASHES_PER_MS);
    return node;
  });
  return { peers, chain };
}

/** A mesh: every peer is connected to the next ones in a ring, and to the peer opposite. */
function neighboursOf(peer: number, nodes: number): number[] {
  const places = [1, Math.floor(nodes / 2), nodes - 1].map((step) => (peer + step) % nodes);
  return [...new Set(places)].filter((place) => place !== peer);
}
