import type { FinalPhase } from '../../../testkit/lab-test/final-phase.ts';
import type { ShortRun, ShortRuns } from '../../../testkit/lab-test/lab-test.ts';
import type { RaftCluster } from '../cluster.ts';
import type { Features } from '../features.ts';
import { PATIENCE, PATIENTLY } from '../final-phase.ts';
import { shortRun } from './raft-run.ts';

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
  const { servers = 3, beginsAtBoot = false, drawsOrder = false, play } = situation;
  const short = shortRun(features, servers, async ({ cluster, phase }) => {
    const stages: Stages = {
      begin(what) {
        phase.story = what;
      },
      draw: (quantity, range) => phase.draw(quantity, range),
      deck: (choices) => phase.deck(choices),
    };
    stages.begin(`${servers} servers start`);
    if (!beginsAtBoot) {
      await cluster.checkOneLeader(PATIENCE);
      if (features.hasCommands) await cluster.checkAgreement(PATIENTLY);
    }
    await play(cluster, stages, features);
  });
  const prepare: ShortRun['prepare'] = (world) => {
    // Servers learn of this when they boot.
    world.drawsOrder ||= drawsOrder;
    return short.prepare(world);
  };
  return { ...short, prepare };
}
