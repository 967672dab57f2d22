import { known } from '../../base/assert.ts';

/** The sites of the machines, and the latencies of messages between them: one way, in ms, uniform in a range. */
export interface Topology {
  id: string;
  title: string;
  /** Names of the sites, at least one. */
  sites: readonly string[];
  latencyMs(from: string, to: string): readonly [number, number];
  /**
   * Requests between sites that arrive later than others, because a packet was lost and sent again: their share, and by
   * how much they are late, ms. So messages overtake each other in comparisons; questions have none of them.
   */
  resent?: { readonly share: number; readonly lateMs: readonly [number, number] };
}

/** One rack with a switch between all machines. */
export const rack: Topology = {
  id: 'rack',
  title: 'one rack',
  sites: ['rack'],
  latencyMs: () => [0.01, 0.015],
};

/** Three racks of one data centre, with a round trip of half a millisecond between racks, as in Google's numbers. */
export const datacenter: Topology = {
  id: 'datacenter',
  title: 'three racks of one data centre',
  sites: ['rack-1', 'rack-2', 'rack-3'],
  latencyMs: (from, to) => (from === to ? [0.01, 0.015] : [0.2, 0.25]),
};

/** Machines with a round trip of a millisecond, as in Spanner's measurements (Corbett et al. 2012, Table 3). */
export const oneMillisecond: Topology = {
  id: 'one-millisecond',
  title: 'three sites, with a round trip of 1 ms between all machines',
  sites: ['site-1', 'site-2', 'site-3'],
  latencyMs: () => [0.5, 0.52],
};

/** Round trips between regions, ms. */
const ROUND_TRIP_MS: Readonly<Record<string, number>> = {
  'us-east us-west': 60,
  'eu us-east': 80,
  'eu us-west': 140,
};
/** Greatest delay of a message beyond the fastest one, as a share of the latter's latency. */
const JITTER = 0.05;

/** Three regions on two continents. */
export const threeRegions: Topology = {
  id: 'three-regions',
  title: 'three regions: us-east, us-west, eu',
  sites: ['us-east', 'us-west', 'eu'],
  // TCP waits for at least 200 ms.
  resent: { share: 0.01, lateMs: [200, 400] },
  latencyMs(from, to) {
    if (from === to) return [0.2, 0.25];
    const oneWayMs = known(ROUND_TRIP_MS[[from, to].sort().join(' ')], `round trip between ${from} and ${to}`) / 2;
    return [oneWayMs, oneWayMs * (1 + JITTER)];
  },
};

export const TOPOLOGIES: readonly Topology[] = [rack, datacenter, oneMillisecond, threeRegions];
