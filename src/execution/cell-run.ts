import type { TestRun } from '../labs/lab-test/test-run.ts';

/** The end of a cell, as reported by its worker process or by the parent. */
export interface CellRun extends Omit<TestRun, 'status'> {
  /** `build-error`: the submission does not build, so nothing ran. */
  status: TestRun['status'] | 'skipped' | 'build-error';
  /** The verdict of the course's tester, where that may be another one (`judge-cell.ts`). */
  courseStatus?: CellRun['status'];
  /** Present for a run of the search that does not count: it had nothing at stake, or got no verdict. */
  isVacuous?: true;
  /** Real time, ms. */
  durationMs: number;
}

/** The fields of a run in which nothing happened. */
export const EMPTY_RUN = {
  virtualMs: 0,
  events: 0,
  rpcs: 0,
  bytes: 0,
  peers: 0,
  commits: 0,
  digest: '',
  faults: [],
  losses: [],
  nodes: [],
  durationMs: 0,
};
