import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { FinalPhase } from '../../../testkit/lab-test/final-phase.ts';
import type { ShortRun } from '../../../testkit/lab-test/lab-test.ts';
import { leaderElection, stateMachineSafety } from '../../../testkit/raft/contract.ts';
import { RuleWatch } from '../../../testkit/raft/step-rules/rule-watch.ts';
import { Counterexamples } from '../../../testkit/search/counterexamples/counterexamples.ts';
import type { MoveOptions } from '../../../testkit/search/counterexamples/two-quorums.ts';
import { repair } from '../../../testkit/servers/server-group.ts';
import type { RaftCluster } from '../cluster.ts';
import type { Features } from '../features.ts';
import { expectCaughtUp, PATIENTLY } from '../final-phase.ts';
import { RAFT, type RaftScenario } from '../lab.ts';
import { expectLeader } from '../search/bare-majority.ts';
import { CommitReach } from '../search/commit-reach.ts';

const LIMITS = { virtualMs: 600_000, events: 150_000 };
const SNAPSHOT_INTERVALS = [2, 3, 5];
/** So many commands lead to a snapshot. */
export const UNTIL_SNAPSHOT: number = Math.max(...SNAPSHOT_INTERVALS);

/** A small scenario for a new group with the features of a part. */
export function shortRun(features: Features, servers: number, run: RaftScenario['run']): ShortRun {
  const { hasCommands, crashes: persists, takesSnapshots } = features;
  return {
    prepare: (world) => RAFT.prepare(world, { servers, persists, takesSnapshots, minimum: {}, run }),
    property: hasCommands ? stateMachineSafety : leaderElection,
    limits: LIMITS,
    skewsClocks: true,
  };
}

/** A short run that ends by following up the rules of the paper that were broken in it, as the search does. */
export function raftRun(features: Features, servers: number, play: (run: RaftRun) => Promise<void>): ShortRun {
  const short = shortRun(features, servers, async ({ cluster, phase }) => {
    const run = new RaftRun(cluster, features, phase);
    await play(run);
    await run.followBrokenRules();
  });
  return { ...short, watch: (world) => new RuleWatch(world) };
}

/** The steps that Raft's short runs share. They demand progress only of a connected majority, and give it ample time. */
export class RaftRun {
  readonly cluster: RaftCluster;
  readonly #features: Features;
  readonly #reach: CommitReach;
  readonly #counterexamples: Counterexamples;
  readonly #story: string[] = [];
  readonly #phase: FinalPhase;

  constructor(cluster: RaftCluster, features: Features, phase: FinalPhase) {
    const { world, faults, service, servers, random } = cluster;
    this.cluster = cluster;
    this.#features = features;
    this.#phase = phase;
    this.#reach = new CommitReach(cluster);
    const options = {
      groups: () => [cluster],
      premises: [],
      crashes: features.crashes,
      skewsClocks: true,
      isPatient: true,
    };
    this.#counterexamples = new Counterexamples(world, options);
    // The checks rely on the partitions before them.
    faults.mayOmit = () => false;
    world.network.hasLongDelays = false;
    const interval = random.pick(SNAPSHOT_INTERVALS);
    for (const server of servers) service.intervals.set(server, interval);
    this.tell(`${servers.length} servers start`);
  }

  /** Adds a clause to the story that a failure shows. */
  tell(clause: string): void {
    this.#story.push(clause);
    this.#phase.story = this.#story.join('; ');
  }

  /** Gives a server commands without waiting for them, if the part has any. */
  submit(server: SimNode, count: number): void {
    for (let i = 0; i < count && this.#features.hasCommands; i++) {
      const command = this.cluster.freshCommand();
      this.#reach.onSubmit(server, command);
      void this.cluster.world.call(server, 'start', [command]);
    }
  }

  /** {@link submit}, as the search's schedules take it. */
  get write(): MoveOptions['write'] {
    return this.#features.hasCommands ? (leader, count) => this.submit(leader, count) : undefined;
  }

  /** Waits until the connected servers have a leader, and have applied so many new commands. */
  async commit(count = 1): Promise<SimNode> {
    const { cluster } = this;
    await expectLeader(cluster, PATIENTLY);
    if (this.#features.hasCommands) {
      this.submit(await cluster.currentLeader(), count - 1);
      await cluster.checkAgreement(PATIENTLY);
    }
    return cluster.currentLeader();
  }

  /** Disconnects all but a bare majority, which must catch up without a new command, and then commit one. */
  async relyOn(majority: readonly SimNode[]): Promise<void> {
    const { cluster } = this;
    this.tell(`only ${majority.map(({ spec }) => spec.name).join(' and ')} are connected`);
    cluster.partitionAllBut(majority);
    await expectLeader(cluster, PATIENTLY);
    if (!this.#features.hasCommands) return;
    await expectCaughtUp(cluster);
    await cluster.checkAgreement(PATIENTLY);
  }

  /** Ends all faults, and expects all servers to agree. */
  async recover(): Promise<void> {
    this.#repair();
    await this.commit();
  }

  async followBrokenRules(): Promise<void> {
    if (!this.#counterexamples.hasAim) return;
    this.tell('a step seems to break a rule of the paper, so elections are rigged to bring out the harm');
    while (this.#counterexamples.hasAim) {
      this.#repair();
      await this.#counterexamples.playRound(this.write);
    }
    await this.recover();
  }

  #repair(): void {
    const { cluster } = this;
    // A partition also ends the muting of servers.
    cluster.connectAll();
    repair(cluster, [cluster]);
    if (cluster.world.network.interceptor.isActive) cluster.release();
  }
}
