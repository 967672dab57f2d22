import { copsGt, eventual } from '../systems/cops.ts';
import { spanner } from '../systems/spanner.ts';
import { datacenter, threeRegions } from '../topology.ts';
import { readOnly } from '../workloads/key-value.ts';
import { type PaperClaim, trial, trialsOf } from './paper-claim.ts';
import { writesOf } from './writes-of.ts';

const REGIONS = trialsOf([copsGt, eventual], { topology: threeRegions });
/** Two data centres with one server each, and enough clients to keep them busy. */
const SATURATED = {
  topology: { ...datacenter, sites: datacenter.sites.slice(0, 2) },
  size: 1,
  clients: 48,
  requests: 2_000,
  ratePerS: 'max',
  isProbed: false,
} as const;

/** From Lloyd et al., SOSP 2011. Our system is the paper's COPS-GT. */
export const COPS_CLAIMS: readonly PaperClaim[] = [
  {
    lecture: 17,
    what: 'read latency, COPS ÷ eventual consistency',
    says: 'COPS reads locally, just as an eventually consistent store does.',
    source: 'derived',
    trials: REGIONS,
    figure: (of) => of('cops').readMs / of('eventual').readMs,
    paper: 1,
    tolerance: 1.2,
    why: 'COPS sends dependencies with its messages, and a few reads need a second round.',
  },
  {
    lecture: 17,
    what: 'COPS: write ÷ read latency',
    says: 'COPS answers both reads and writes in the local data centre.',
    source: 'derived',
    trials: REGIONS,
    figure: (of) => of('cops').writeMs / of('cops').readMs,
    paper: 1,
    tolerance: 1.2,
    why: 'Other regions receive a write later.',
  },
  {
    lecture: 17,
    what: 'COPS: dependency checks for a put after a put',
    says: 'Such a put has one nearest dependency, which each of the two other data centres checks.',
    source: 'derived',
    trials: Object.fromEntries(Object.entries(REGIONS).map(([id, each]) => [`puts of ${id}`, each])),
    // A check is a request and a reply.
    figure: (of) => (of('puts of cops').writeMessages - of('puts of eventual').writeMessages) / 2,
    paper: 2,
    tolerance: 1.2,
    why: 'These are the messages that COPS sends beyond those of eventual consistency.',
  },
  {
    lecture: 17,
    what: 'COPS: gets ÷ puts per second of a busy server',
    says: 'A server of COPS-GT answers 52,000 gets or 24,000 puts per second.',
    source: 'paper, Table 2',
    trials: {
      gets: trial(copsGt, { ...SATURATED, workload: readOnly }),
      puts: trial(copsGt, { ...SATURATED, workload: writesOf(1) }),
    },
    figure: (of) => of('gets').answeredPerS / of('puts').answeredPerS,
    paper: 52 / 24,
    tolerance: 1.5,
    why: 'Our servers also apply the puts of the other data centre, and each check or acknowledgement costs as much CPU time as a get.',
    differs: true,
  },
  {
    lecture: 17,
    what: 'write latency, Spanner ÷ COPS',
    says: 'A write waits for other regions in Spanner, but not in COPS.',
    source: 'derived',
    trials: { ...REGIONS, spanner: trial(spanner, { topology: threeRegions, isProbed: false }) },
    figure: (of) => of('spanner').writeMs / of('cops').writeMs,
    paper: 100,
    tolerance: 'at least',
    why: 'The nearest region is more than a hundred times as far away as a local server.',
  },
];
