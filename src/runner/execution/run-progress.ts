/** How far a run has come that has not ended. Only people see it, so it may depend on real time. */
export interface RunProgress {
  /** Undefined on the real clock. */
  virtualMs: number | undefined;
  /** Present while the checker searches for an order of the history. */
  checkerSteps?: number | undefined;
  /** Describes a call of the test that has not returned. Asking may spoil the run, and a stuck run may never answer. */
  openCall(): Promise<string | undefined>;
}

/** A run that a command is waiting for. */
export interface RunningTest {
  name: string;
  realMs: number;
  virtualMs: number | undefined;
  checkerSteps?: number | undefined;
  /** Only after an interruption. */
  openCall?: string | undefined;
}
