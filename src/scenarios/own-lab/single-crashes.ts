import type { RandomStream } from '../../base/random.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Nemesis } from '../../testkit/search/nemesis.ts';
import { playPhase } from '../../testkit/search/phase.ts';
import { CRASH_POINT_MS } from '../../testkit/search/search-faults.ts';
import { excuseWaiting } from '../../testkit/servers/await-answer.ts';
import type { AddedRun } from './added-run.ts';
import { UNDER_WAY_MS } from './workload.ts';

/** The time for which clerks work after a crash, in a lab that names no time for recovery. */
const AFTERMATH_MS = 1_000;

interface Run {
  workload: AddedRun;
  nemesis: Nemesis;
  random: RandomStream;
  /** Lets some idle clerks begin an operation. */
  work(): void;
}

/** Crashes a node in the middle of one of its next steps. */
export function crashWithinStep({ cluster }: AddedRun, node: SimNode, random: RandomStream): void {
  const after = random.pick(['send', 'reply', 'reply', 'persist'] as const);
  cluster.crashAfter(node, after, { skip: random.int(0, 1), withinMs: CRASH_POINT_MS });
}

/** Crashes that meet no other fault: those of a lab with `recoveryMs`, and those after which a node stays down. */
export class SingleCrashes {
  readonly #run: Run;
  /** The design is ready for a crash from this time on. */
  #readyAtMs = 0;

  constructor(run: Run) {
    this.#run = run;
    this.onFaultsEnded();
  }

  get isPossible(): boolean {
    return this.#victims.length > 0;
  }

  onFaultsEnded(): void {
    const { cluster, faults } = this.#run.workload;
    if (faults.recoveryMs !== undefined) this.#readyAtMs = cluster.world.nowMs + UNDER_WAY_MS + faults.recoveryMs;
  }

  /** Crashes one node in the middle of an operation. Clerks work whenever the failover or the recovery gets a step further. */
  async play(): Promise<void> {
    const { workload, nemesis, random, work } = this.#run;
    const { cluster, faults } = workload;
    const { world } = cluster;
    const { recoveryMs = AFTERMATH_MS } = faults;
    const phase = { world, random, triggers: nemesis.triggers, work, paceMs: 3, workShare: 0.1 };
    await cluster.sleep(Math.max(0, this.#readyAtMs - world.nowMs));
    work();
    const unit = nemesis.triggers.hasSeenChanges && random.chance(0.5) ? 'changes' : 'stages';
    const goal = { unit, count: random.int(1, (unit === 'changes' ? 2 : 4) * cluster.servers.length) } as const;
    const { trigger, busiest } = await playPhase({ ...phase, goal, limitMs: CRASH_POINT_MS });
    const victims = this.#victims;
    const aimed = random.pick([trigger?.node, trigger?.node, busiest, undefined]);
    const node = aimed && victims.includes(aimed) ? aimed : random.pick(victims);
    const mayRestart = faults.recoveryMs !== undefined && workload.mortal.includes(node);
    const staysDown = !mayRestart || (workload.mayStayDown(node) && random.chance(0.4));
    if (staysDown) cluster.stopped.add(node);
    if (staysDown || random.chance(0.7)) cluster.crash(node);
    else {
      crashWithinStep(workload, node, random);
      work();
      await cluster.sleep(CRASH_POINT_MS);
    }
    const downMs = staysDown ? recoveryMs : random.pick([0, random.between(0, recoveryMs / 2), recoveryMs]);
    excuseWaiting(world, downMs);
    await playPhase({ ...phase, limitMs: downMs });
    workload.restartCrashed();
    this.onFaultsEnded();
    work();
    if (downMs < recoveryMs || (!staysDown && random.chance(0.5))) await playPhase({ ...phase, limitMs: recoveryMs });
  }

  /** A node recovers with the help of its peers. Once as many of them stay down as the lab allows, it may have too few. */
  get #victims(): SimNode[] {
    const { workload } = this.#run;
    const { inService, stopped } = workload.cluster;
    const hasAllPeers = ({ kind }: SimNode): boolean => stopped.values().every((node) => node.kind !== kind);
    const restartable = workload.faults.recoveryMs === undefined ? [] : workload.mortal.filter(hasAllPeers);
    return inService.filter((node) => restartable.includes(node) || workload.mayStayDown(node));
  }
}
