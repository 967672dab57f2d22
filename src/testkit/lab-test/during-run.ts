/** A named reason for which a failure is excused, downgraded or withheld. */
export interface Named {
  /** It never changes, because reports and run folders have it. */
  name: string;
  /** One sentence for the staff, and for a student who appeals. */
  reason: string;
}

/** Name → reason, of the rulings that cannot wait for the end of a run, or that need more than its result. */
export const DURING_RUN = {
  'broken-set-up': 'Go or the course’s files, and not the code, may be the cause, so the test has no verdict.',
  'rule-only-warns': 'The broken rule is only a warning in this student’s contract.',
  'minor-rule': 'The broken rule is minor, and the test is not about it.',
  waived: 'The staff have made the broken rule a warning.',
  'course-checks-only': 'Only the course’s own checks count, and its tester lacks this one.',
  'later-part': 'Only a later part of the lab demands this.',
  'optional-phase': 'The final phase has asked for something that the lab does not demand.',
  'pauses-cost-time': 'Paused goroutines cost time and traffic, so no limit of speed or size applies.',
  'changed-timing': 'The check counts on a timing that this run has changed, so it has no verdict.',
  'doubtful-scenario': 'The scenario has a mistake, or its own faults may be the cause, so it has no verdict.',
  'too-little-happened': 'Too little has happened for the test to pass or fail.',
  'event-limit': 'A random run has used up its events, as correct code may.',
  'hard-history': 'The checker could not decide whether the history is legal.',
  'only-repeats': 'The run only repeated itself, and was stopped. Grading never does this.',
  'short-run-undecided': 'One of the short runs has no verdict, so the others decide.',
  'lacking-call': 'The code has failed after a call that labs lacks, so the run has no verdict.',
  'our-panic': 'Our own Go code has panicked, so the run has no verdict.',
  'busy-machine': 'On the real clock, the test had to wait for a core, so its failure has no verdict.',
  'machine-error': 'The machine has run out of resources, or has ended the process that judges the code.',
  'detector-at-limit':
    'The race detector takes time and memory, so a run that has met a limit with it is repeated without it.',
  'race-counts': 'With --race, a data race fails a run that has no other failure.',
  'runs-diverge': 'With --check-determinism, two runs of one seed must be equal.',
};

/** A run records these names. */
export type RulingName = keyof typeof DURING_RUN;
