/** The machines on which a package's own Go tests run: this computer with a virtual clock, or a simulated one. */
export const MACHINES = ['native', 'wasm'] as const;
export type MachineName = (typeof MACHINES)[number];

/** The time limit of `go test`. */
export const USUAL_TIMEOUT_MS = 600_000;

/** A test function in a handout's own `_test.go` files. It is plain data, so that a run folder can keep it. */
export interface Original {
  /** Part and function: `3B/TestBackup3B`. */
  id: string;
  /** The folder of its package, relative to the top of the handout, with slashes: `src/raft1`, or `.`. */
  package: string;
  /** As `go test -v` prints it. A subtest is an original of its own if the config gives it points. */
  name: string;
  /** Of the test's file and its tester. A replay line has it, to tell whether the tests are the same. */
  digest: string;
  /** Present if students see only its name and verdict. */
  isHidden?: true;
  /** Limit of a run's virtual time. Absent: that of `go test`. */
  timeoutS?: number;
  /** Absent: WebAssembly. */
  machine?: 'native';
  /** Present if the staff ask for the real clock, which only the native machine has. */
  hasRealClock?: true;
  /** Present for one of MIT's tests, whose deadlines leave time for holds. */
  hasKnownDeadlines?: true;
  /** Present for a test of MapReduce. Its plugins need the native machine, and are costly, so it runs only when it is asked for. */
  needsPlugins?: true;
}

/** The function that a test's name begins with: `TestRecovery` for the subtest `TestRecovery/Basic`. */
export function functionOf(name: string): string {
  return name.replace(/\/.*/, '');
}

export function isSubtest(name: string): boolean {
  return name.includes('/');
}

/** Tests of one package that run as plain Go, in one process. */
export interface Companions {
  /** The tests that get a verdict. */
  names: readonly string[];
  /** Other tests. Those that come before one of `names` run too, because they may set something up. */
  ungraded?: readonly string[];
  /** The real time after which a test is taken to hang. Absent: each has only its own limit. */
  budgetMs?: number;
  /** The Unix time at which the tests are cut short, so that a job still gets the results of those that have ended. */
  endsAtMs?: number;
}
