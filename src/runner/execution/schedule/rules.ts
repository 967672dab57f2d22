import type { PlannedRun } from '../../verdict/run-result.ts';
import type { RunHistory } from '../run-history.ts';

/** What a command asks of the scheduler. Without any rule, it makes all runs of the plan, and no others. */
export interface ScheduleRules {
  /** Which of the handout's tests get more seeds than the plan has: those that fail, to tell how often they do, or all. */
  addsSeeds?: 'to failing' | 'to all' | undefined;
  /** True to try more seeds of a port that passes the course's checks, but not our stricter ones. */
  seeksLuck?: boolean;
  /** True to skip the other seeds of a test that has reached a limit: each would take as long to say the same. */
  endsAtLimits?: boolean;
  /** True to skip the runs that would probably hang as an earlier one did. */
  skipsStalls?: boolean;
  /** When the command stops: once it has an error and the course's verdict, or at any failure. */
  stopsAt?: 'course' | 'any' | undefined;
  /** True if a command that is stopping has used up the real time for its last runs. */
  isOutOfTime?: boolean;
  /** A place in a search → the earlier find that is run there. */
  remembered?: ReadonlyMap<PlannedRun, PlannedRun> | undefined;
  /** Brings likely failures forward, which changes no result. */
  history?: Pick<RunHistory, 'hasFailed' | 'workPerFailure'> | undefined;
}
