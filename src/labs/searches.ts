import type { LabTest } from './lab-test/lab-test.ts';
import { RAFT_SEARCHES } from './raft/search/search.ts';

/** The generic scenario of each part, named `PART/search`. */
export const SEARCHES: readonly LabTest[] = [...RAFT_SEARCHES];
