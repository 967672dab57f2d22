import { primaryCrash } from '../fault-plans.ts';
import { farm } from '../systems/farm.ts';
import { rack } from '../topology.ts';
import { type PaperClaim, trial } from './paper-claim.ts';
import { THREE_REPLICAS } from './spanner.ts';

const QUIET = trial(farm, { topology: rack, ratePerS: 1_000 });
const CRASH = trial(farm, { topology: rack, faults: primaryCrash, clients: 16, ratePerS: 60 });

/** From Dragojević et al., SOSP 2015. */
export const FARM_CLAIMS: readonly PaperClaim[] = [
  {
    lecture: 14,
    what: 'FaRM: messages to read one object',
    says: 'FaRM reads an object with a single one-sided read.',
    source: 'paper, section 6.2',
    trials: { quiet: QUIET },
    figure: (of) => of('quiet').readMessages,
    paper: 1,
    tolerance: 1,
    why: 'A transaction that reads one object needs no validation.',
  },
  {
    lecture: 14,
    what: 'FaRM: messages to commit one object',
    says: 'A commit takes f + 3 one-sided writes for each primary, so five with two backups.',
    source: 'paper, section 4',
    trials: { quiet: QUIET },
    figure: (of) => of('quiet').writeMessages - of('quiet').readMessages,
    paper: 5,
    tolerance: 1,
    why: 'We send those five, and a TRUNCATE to each of the three replicas. The paper adds TRUNCATE to later records.',
    differs: true,
  },
  {
    lecture: 14,
    what: 'FaRM: recovery from a crash, ms',
    says: 'FaRM recovers from a failure in less than 50 ms.',
    source: 'paper, abstract',
    trials: { crash: CRASH },
    figure: (of) => of('crash').recoveryMs,
    paper: 50,
    tolerance: 'at most',
    why: 'Most of that time passes until the lease of 20 ms has expired.',
  },
  {
    lecture: 14,
    what: 'FaRM: write transaction latency ÷ 58 µs',
    says: 'At FaRM’s highest throughput, the median transaction takes 58 µs.',
    source: 'paper, section 6.3',
    trials: { farm: QUIET },
    figure: (of) => of('farm').writeMs / 0.058,
    paper: 1,
    tolerance: 1.5,
    why: 'Our machines have little load. At the paper’s lowest load, a commit takes 19 µs.',
    differs: true,
  },
  {
    lecture: 14,
    what: 'write latency, Spanner ÷ FaRM',
    says: 'FaRM is at least 100 times as fast as Spanner.',
    source: 'lecture',
    trials: { farm: QUIET, spanner: THREE_REPLICAS },
    figure: (of) => of('spanner').writeMs / of('farm').writeMs,
    paper: 100,
    tolerance: 'at least',
    why: 'Spanner replicates across sites and waits for the clocks, while FaRM stays in one building.',
  },
];
