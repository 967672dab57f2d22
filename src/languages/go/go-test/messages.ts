import type { RunRecord } from '../../../testkit/lab-test/observed-run/run-record.ts';
import type { ShownModule } from '../build/go-test/machine-files.ts';
import type { MachineName } from '../build/go-test/machines.ts';
import type { FoundProgram } from '../build/go-test/test-programs.ts';
import type { HoldPlan, NativeHold } from '../native/hold-plan.ts';
import type { MachineEnd } from '../wasm/machine/machine.ts';
import type { Print, TestReport } from '../wasm/machine/test-reports.ts';
import type { PackageBudget } from './package-budget.ts';

/** The real resources of a run. */
export interface RunLimits {
  /** As for a lab, the programs may take twice as much, beside the memory that each can count on. */
  memoryMb: number;
  cpuS: number;
}

/** The fixed limits of a native run: its processes, and the size and number of its files. MIT's largest test has 70 processes. */
export const CAPACITY = { processes: 128, bytes: 2 ** 30, names: 100_000 } as const;

/** One execution of a test binary. Paths are those of the simulated machine, unless it says otherwise. */
export interface BinaryRun {
  machine: MachineName;
  /** True to run natively as plain Go. */
  hasRealClock?: boolean | undefined;
  /** The file of the binary. */
  codePath: string;
  module: ShownModule;
  folder: string;
  args: readonly string[];
  env: Readonly<Record<string, string>>;
  seed: string;
  /** Virtual time after which the run ends; 0: there is no limit. */
  limitMs: number;
  places: boolean;
  seeksRaces: boolean;
  /** The test whose result is reported. All of it runs, whatever the program does to its arguments and flags. */
  judged?: string;
  /** Present if only this subtest of it runs. The test then passes only if it has such a subtest. */
  subtest?: string | undefined;
  /** Present if each test that the arguments name gets its own result and its own limits of time. Only for the real clock. */
  together?: Together | undefined;
  limits?: RunLimits;
  /** Only for the native machine's virtual clock. */
  holds?: HoldPlan | undefined;
  /**
   * Present for a replay that looks for a deciding pause, or traces a window. It runs once, and never on the real clock. Its limit
   * ends it early, without the test's knowledge.
   */
  trial?: { listsHolds: boolean; limitMs: number | undefined };
  /**
   * Asks for a record of the run. `steps`: with statements and variables, if the module is instrumented or traced. `calls`: with
   * nothing but the calls of clients, from a traced build.
   */
  records?: 'calls' | 'events' | 'steps' | undefined;
}

export interface Together {
  graded: readonly string[];
  ungraded: readonly string[];
  /** The run spends from it. */
  budget: PackageBudget;
}

export interface BinaryTask {
  run: BinaryRun;
  /** Builds the program at a path of the simulated machine. */
  findProgram(path: string): Promise<FoundProgram>;
  /**
   * Builds the same tests for the real clock. Undefined if they do not build.
   *
   * @param root the path at which they are going to find their module.
   */
  buildPlain(root: string): Promise<PlainTests | undefined>;
  onPrint(print: Print): void;
  /** Is called now and then. `goroutines` asks for the stacks of the first process, which spoils the run. */
  onProgress?: ((virtualMs: number | undefined, goroutines: () => Promise<string>) => void) | undefined;
  /** Is called with the reason when a test leaves the virtual clock, and starts again on the real one. */
  onRealClock?: ((reason: string) => void) | undefined;
}

export interface PlainTests extends Pick<BinaryTask, 'findProgram'> {
  codePath: string;
  /** The paths of programs to build beforehand. A run starts again for any other. */
  programs?: readonly string[];
}

/** One of the tests that have run together. */
export interface TestEnd {
  name: string;
  /** False if the process has ended during this test. */
  hasEnded: boolean;
  /** False if another test's failure hides what TestMain, or the parent of a subtest, says after this test. */
  isChecked: boolean;
  end: BinaryEnd;
  prints: Print[];
}

/** `stuck`: code that never let the clock go on was killed. `abandoned`: the test had failed, and did not end. */
export type BinaryEnd = Omit<MachineEnd, 'end'> & {
  end: MachineEnd['end'] | 'stuck' | 'abandoned' | 'process-limit' | 'disk-limit';
  /** Present if the real clock has decided the run: the reason, as a clause. */
  realClock?: string;
  /** True if other programs have kept a run on the real clock from the cores. */
  isStarved?: boolean;
  /** True if the run is known to have read none of the module's files. */
  ignoresFiles?: boolean;
  report: TestReport;
  record?: RunRecord | undefined;
  /** Of a trial: the holds that it was asked to list, and the time at which a test has failed without a panic. */
  holds?: NativeHold[];
  failedAtMs?: number | undefined;
  /** Of tests that run together: those that have begun, in their order. */
  tests?: TestEnd[];
};

/** The end of a run of which nothing else is known. */
export function killed(end: BinaryEnd['end'], report: TestReport = { isDone: false }): BinaryEnd {
  const nothing = { diagnostics: [], races: [], servers: [], goroutines: '' };
  return { end, nowMs: 0, events: 0, digest: '', report, ...nothing };
}

/** Parent → worker. The worker answers each message with one of its own. */
export type ToGoWorker = { type: 'run'; run: BinaryRun } | GoOn;

export interface GoOn {
  type: 'go-on';
  program?: FoundProgram;
  wantsGoroutines?: boolean;
}

/** Worker → parent: the output since the last message, and the reason for this one if it has another. */
export interface FromGoWorker {
  prints: Print[];
  virtualMs?: number;
  /** The stacks of the first process, if the parent has asked for them. */
  goroutines?: string;
  /** The path of a program that the run waits for. */
  needs?: string;
  /** The report so far of a test that has failed, in case the worker is killed before the end. */
  failed?: TestReport;
  end?: BinaryEnd;
}

/** CPU time after which the watchdog ends code that never lets the clock go on. A checker of histories may need seconds. */
export const STEP_CPU_MS = 30_000;
