import type { LabBug } from '../../../src/selfcheck/planted-bug.ts';
import { G01 } from './raft/G01-vote-no-persist.ts';
import { G02 } from './raft/G02-timer-reset-by-stale-leader.ts';
import { G03 } from './raft/G03-match-from-last-index.ts';
import { G04 } from './raft/G04-success-without-storing.ts';
import { G05 } from './raft/G05-lock-during-call.ts';
import { G06 } from './raft/G06-start-checks-then-acts.ts';

/** Bugs that students who write Go really have, planted in `reference/go`. */
export const GO_BUGS: readonly LabBug[] = [G01, G02, G03, G04, G05, G06];
