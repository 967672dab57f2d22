import type { Premise } from '../../testkit/raft/step-rules/premises.ts';
import { premisesFor } from '../../testkit/search/counterexamples/schedules.ts';

/** The features that the servers have by the end of a part. */
export interface Features {
  hasCommands: boolean;
  crashes: boolean;
  takesSnapshots: boolean;
  /** The rare situations that the part's search and short runs set up. */
  premises: readonly Premise[];
}

export const FEATURES: Readonly<Record<'election' | 'log' | 'persistence' | 'snapshots', Features>> = {
  election: { hasCommands: false, crashes: false, takesSnapshots: false, premises: premisesFor(undefined) },
  log: { hasCommands: true, crashes: false, takesSnapshots: false, premises: premisesFor('commands') },
  persistence: {
    hasCommands: true,
    crashes: true,
    takesSnapshots: false,
    premises: premisesFor('commands', 'crashes'),
  },
  snapshots: {
    hasCommands: true,
    crashes: true,
    takesSnapshots: true,
    premises: [...premisesFor('snapshots'), 'conflict', 'stale-candidate', 'longer-follower'],
  },
};
