import { spannerWith } from '../systems/spanner.ts';
import { oneMillisecond } from '../topology.ts';
import { type PaperClaim, type Trial, trial } from './paper-claim.ts';
import { writesOf } from './writes-of.ts';

/** The paper's commit wait of about 5 ms is twice the error of a clock (section 5.1). */
const CLOCKS = { uncertaintyMs: 2.5, promiseEveryMs: 5 };
const SETTING = { topology: oneMillisecond, clients: 3, ratePerS: 30, isProbed: false };
/** A transaction with this many keys has some in each of five groups. */
const KEYS = 30;

const withReplicas = (replicas: number): Trial => trial(spannerWith({ ...CLOCKS, replicas }), SETTING);
const withParticipants = (groups: number): Trial =>
  trial(spannerWith({ ...CLOCKS, groups }), { ...SETTING, workload: writesOf(KEYS), requests: 20, ratePerS: 'max' });

export const THREE_REPLICAS = withReplicas(3);
const ONE_PARTICIPANT = withParticipants(1);

/** From Corbett et al., OSDI 2012. */
export const SPANNER_CLAIMS: readonly PaperClaim[] = [
  {
    lecture: 13,
    what: 'Spanner: read/write ÷ read-only transaction latency',
    says: 'In Spanner, a write takes 13.9 ms, and a read-only transaction 1.3 ms.',
    source: 'paper, Table 3',
    trials: { spanner: THREE_REPLICAS },
    figure: (of) => of('spanner').writeMs / of('spanner').readMs,
    paper: 13.9 / 1.3,
    tolerance: 1.5,
    why: 'A read asks the nearest replica, while a write waits for a majority and for the clocks.',
  },
  {
    lecture: 13,
    what: 'Spanner: write latency, 5 replicas ÷ 3',
    says: 'A write takes 13.9 ms with three replicas, and 14.4 ms with five.',
    source: 'paper, Table 3',
    trials: { three: THREE_REPLICAS, five: withReplicas(5) },
    figure: (of) => of('five').writeMs / of('three').writeMs,
    paper: 14.4 / 13.9,
    tolerance: 1.2,
    why: 'The leader asks all replicas at the same time.',
  },
  ...[
    { groups: 2, paperMs: 24.5 },
    { groups: 5, paperMs: 31.5 },
  ].map(
    ({ groups, paperMs }): PaperClaim => ({
      lecture: 13,
      what: `Spanner: commit latency, ${groups} participants ÷ 1`,
      says: `A commit takes 17.0 ms with one participant, and ${paperMs} ms with ${groups}.`,
      source: 'paper, Table 4',
      trials: { one: ONE_PARTICIPANT, several: withParticipants(groups) },
      figure: (of) => of('several').writeMs / of('one').writeMs,
      paper: paperMs / 17,
      tolerance: 1.2,
      why: 'A round of Paxos takes 9 ms in the paper, and about 1 ms here, so most of our two-phase commit passes during the commit wait.',
      differs: true,
    }),
  ),
];
