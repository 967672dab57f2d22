import { leaderElection, stateMachineSafety } from '../../../contract/raft.ts';
import { SHORT_RUN } from '../../../testkit/lab-test/failure.ts';
import type { FinalPhase } from '../../../testkit/lab-test/final-phase.ts';
import type { ShortRun, ShortRuns } from '../../../testkit/lab-test/lab-test.ts';
import type { RaftCluster } from '../cluster.ts';
import type { Features } from '../features.ts';
import { PATIENTLY } from '../final-phases/expect-caught-up.ts';
import { RAFT } from '../lab.ts';
import { LIMITS } from './raft-run.ts';

const PATIENCE = 4;

/** Draws the workload of a situation, and names its stages. */
export interface Stages extends Pick<FinalPhase, 'draw' | 'deck'> {
  /** @param what a clause that a failure shows. */
  begin(what: string): void;
}

/** A scenario that is written by hand. Its network and its service are those of the course's tests. */
export interface Situation {
  /** Absent: three. */
  servers?: number;
  /** True if it begins when the servers boot. Otherwise they have a leader, and have applied a command if the part has any. */
  beginsAtBoot?: boolean;
  /** True if the seed draws the order of goroutines. */
  drawsOrder?: boolean;
  play(cluster: RaftCluster, stages: Stages, features: Features): Promise<void>;
}

/** One run for each situation. */
export function situationRuns(features: Features, situations: readonly Situation[]): ShortRuns {
  return () => situations.map((situation) => situationRun(features, situation));
}

export function situationRun(features: Features, situation: Situation): ShortRun {
  const { hasCommands, crashes, takesSnapshots } = features;
  const { servers = 3, beginsAtBoot = false, drawsOrder = false, play } = situation;
  const prepare: ShortRun['prepare'] = (world) => {
    // Servers learn of this when they boot.
    world.drawsOrder ||= drawsOrder;
    let stages: Stages;
    const prepared = RAFT.prepare(world, {
      persists: crashes,
      servers,
      takesSnapshots,
      minimum: {},
      async run({ cluster }) {
        stages.begin(`${servers} servers start`);
        if (!beginsAtBoot) {
          await cluster.leader(PATIENCE);
          if (hasCommands) await cluster.agree(PATIENTLY);
        }
        await play(cluster, stages, features);
      },
    });
    return {
      ...prepared,
      run(phase) {
        stages = stagesIn(phase);
        return prepared.run(phase);
      },
    };
  };
  return { prepare, property: hasCommands ? stateMachineSafety : leaderElection, limits: LIMITS, skewsClocks: true };
}

function stagesIn(phase: FinalPhase): Stages {
  return {
    begin(what) {
      phase.note = `${SHORT_RUN}${what}`;
    },
    draw: (quantity, range) => phase.draw(quantity, range),
    deck: (choices) => phase.deck(choices),
  };
}
