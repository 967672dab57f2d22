/** A named reason for which a failure is excused, downgraded or withheld. */
export interface Named {
  /** It never changes, because reports and run folders have it. */
  name: string;
  /** One sentence for the staff, and for a student who appeals. */
  reason: string;
}

/** The rulings that cannot wait for the end of a run, or that need more than its result. The run records their names. */
export const DURING_RUN = {
  brokenSetUp: {
    name: 'broken-set-up',
    reason: 'Go or the course’s files, and not the code, may be the cause, so the test has no verdict.',
  },
  onlyWarns: {
    name: 'rule-only-warns',
    reason: 'The broken rule is only a warning in this student’s contract.',
  },
  minor: { name: 'minor-rule', reason: 'The broken rule is minor, and the test is not about it.' },
  waived: { name: 'waived', reason: 'The staff have made the broken rule a warning.' },
  courseChecksOnly: {
    name: 'course-checks-only',
    reason: 'Only the course’s own checks count, and its tester lacks this one.',
  },
  laterPart: { name: 'later-part', reason: 'Only a later part of the lab demands this.' },
  optionalPhase: {
    name: 'optional-phase',
    reason: 'The final phase has asked for something that the lab does not demand.',
  },
  pausesCostTime: {
    name: 'pauses-cost-time',
    reason: 'Paused goroutines cost time and traffic, so no limit of speed or size applies.',
  },
  changedTiming: {
    name: 'changed-timing',
    reason: 'The check counts on a timing that this run has changed, so it has no verdict.',
  },
  doubtfulScenario: {
    name: 'doubtful-scenario',
    reason: 'The scenario has a mistake, or its own faults may be the cause, so it has no verdict.',
  },
  tooLittle: { name: 'too-little-happened', reason: 'Too little has happened for the test to pass or fail.' },
  eventLimit: { name: 'event-limit', reason: 'A random run has used up its events, as correct code may.' },
  hardHistory: { name: 'hard-history', reason: 'The checker could not decide whether the history is legal.' },
  onlyRepeats: {
    name: 'only-repeats',
    reason: 'The run only repeated itself, and was stopped. Grading never does this.',
  },
  shortRunUndecided: {
    name: 'short-run-undecided',
    reason: 'One of the short runs has no verdict, so the others decide.',
  },
  lackingCall: {
    name: 'lacking-call',
    reason: 'The code has failed after a call that labs lacks, so the run has no verdict.',
  },
  ourPanic: { name: 'our-panic', reason: 'Our own Go code has panicked, so the run has no verdict.' },
  busyMachine: {
    name: 'busy-machine',
    reason: 'On the real clock, the test had to wait for a core, so its failure has no verdict.',
  },
  machineError: {
    name: 'machine-error',
    reason: 'The machine has run out of resources, or has ended the process that judges the code.',
  },
  detectorAtLimit: {
    name: 'detector-at-limit',
    reason: 'The race detector takes time and memory, so a run that has met a limit with it is repeated without it.',
  },
  raceCounts: { name: 'race-counts', reason: 'With --race, a data race fails a run that has no other failure.' },
  runsDiverge: { name: 'runs-diverge', reason: 'With --check-determinism, two runs of one seed must be equal.' },
} as const satisfies Record<string, Named>;
