import { expect } from 'vitest';
import { FAULT_PLANS } from '../../../../src/lectures/compare/fault-plans.ts';
import type { System } from '../../../../src/lectures/compare/system.ts';
import { blockstack } from '../../../../src/lectures/compare/systems/blockstack.ts';
import { frangipani } from '../../../../src/lectures/compare/systems/frangipani.ts';
import { gfs } from '../../../../src/lectures/compare/systems/gfs.ts';
import { memcache } from '../../../../src/lectures/compare/systems/memcache.ts';
import { paxos } from '../../../../src/lectures/compare/systems/paxos.ts';
import { pbft } from '../../../../src/lectures/compare/systems/pbft.ts';
import { ray } from '../../../../src/lectures/compare/systems/ray.ts';
import { spanner } from '../../../../src/lectures/compare/systems/spanner.ts';
import { spark } from '../../../../src/lectures/compare/systems/spark.ts';
import { sundr } from '../../../../src/lectures/compare/systems/sundr.ts';
import { twoPhaseCommit } from '../../../../src/lectures/compare/systems/two-phase-commit.ts';
import { zooKeeper } from '../../../../src/lectures/compare/systems/zookeeper.ts';
import { runUnderPlan } from './run-under-plan.ts';

/** A comparison in which a system has to keep its promises, whatever faults it bears. */
interface Trial {
  system: System;
  workload: string;
  topology: string;
  requests: number;
  /** Number of operations without which the promises are not put to the test. */
  operationsMin: number;
  claims: readonly string[];
  /** Fault plans that cannot touch the system. */
  untouchedBy?: readonly string[];
}

export const TRIALS: readonly Trial[] = [
  {
    system: gfs,
    ...{ workload: 'records', topology: 'datacenter', requests: 200, operationsMin: 191 },
    claims: ['record-append'],
  },
  {
    system: zooKeeper,
    ...{ workload: 'configuration', topology: 'datacenter', requests: 200, operationsMin: 200 },
    claims: ['fifo-client-order', 'watches-first'],
  },
  {
    system: twoPhaseCommit,
    ...{ workload: 'pairs', topology: 'datacenter', requests: 300, operationsMin: 200 },
    claims: ['strict-serializability'],
  },
  {
    system: frangipani,
    ...{ workload: 'projects', topology: 'datacenter', requests: 150, operationsMin: 100 },
    claims: ['file-system'],
    untouchedBy: ['region-cut'],
  },
  {
    system: spanner,
    ...{ workload: 'pairs', topology: 'three-regions', requests: 100, operationsMin: 51 },
    claims: ['strict-serializability'],
  },
  {
    system: spark,
    ...{ workload: 'jobs', topology: 'datacenter', requests: 30, operationsMin: 1 },
    claims: ['batch-job'],
  },
  {
    system: memcache,
    ...{ workload: 'photos', topology: 'three-regions', requests: 300, operationsMin: 200 },
    claims: ['read-your-writes', 'settles'],
  },
  {
    system: sundr,
    ...{ workload: 'pairs', topology: 'three-regions', requests: 20, operationsMin: 6 },
    claims: ['fork-consistency'],
    untouchedBy: ['lying-primary'],
  },
  {
    system: blockstack,
    ...{ workload: 'names', topology: 'three-regions', requests: 30, operationsMin: 11 },
    claims: ['sequential-consistency'],
  },
  {
    system: paxos,
    ...{ workload: 'write-heavy', topology: 'three-regions', requests: 200, operationsMin: 150 },
    claims: ['linearizability'],
  },
  {
    system: pbft,
    ...{ workload: 'write-heavy', topology: 'datacenter', requests: 80, operationsMin: 60 },
    claims: ['linearizability'],
    untouchedBy: ['forking-server', 'stale-server'],
  },
  {
    system: ray,
    ...{ workload: 'jobs', topology: 'datacenter', requests: 30, operationsMin: 20 },
    claims: ['batch-job'],
  },
];

/** The ids of the plan without faults, and of the fault plans that a system bears. */
export function plansBorneBy({ tolerates }: System): string[] {
  return FAULT_PLANS.filter(({ kind }) => kind === undefined || tolerates.includes(kind)).map(({ id }) => id);
}

export async function expectKept(trial: Trial, faults: string): Promise<void> {
  const { system, workload, topology, requests, operationsMin, claims, untouchedBy = [] } = trial;
  const seen = await runUnderPlan(system.id, { workload, topology, faults, seed: 1, requests });
  const reason = untouchedBy.includes(faults) ? 'the faults did not affect this system' : null;
  expect(seen).toMatchObject({ claims, verdict: 'ok', reason });
  expect(seen.operations).toBeGreaterThanOrEqual(operationsMin);
}
