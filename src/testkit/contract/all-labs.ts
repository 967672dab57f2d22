import { type Clause, Contract, type Rule } from '../../base/contract.ts';

/** Code that does not build, or exceeds a limit of the machine, leaves no run to weigh. Those rules are always errors. */
export const ALL_LABS: Contract = new Contract('all', 'All labs');

export const skewedClock: Clause = ALL_LABS.fault('skewed-clock', {
  sentence: 'a clock runs much too fast or too slow; safety must hold even then, but progress need not',
  paper: 'Raft §2 and §5.6',
  weights: { instructions: 'warning', pages: 'warning' },
});

export const overtakenCopy: Clause = ALL_LABS.fault('overtaken-copy', {
  sentence: 'a copy of a client’s request arrives after the client’s next request',
  instructions: ['README.md#rules-for-all-labs', 'Tests also delay, reorder and duplicate messages'],
  weights: { pages: 'warning' },
});

export const itBuilds: Rule = ALL_LABS.rule('builds', {
  name: 'it builds',
  kind: 'safety',
  sentence: 'the submission has the lab’s module, which compiles, loads, and exports what the lab needs',
  instructions: ['README.md#rules-for-all-labs', 'Your module must compile, load, and export what its stub does'],
});

export const noUncaughtError: Rule = ALL_LABS.rule('no-uncaught-error', {
  kind: 'safety',
  sentence: 'a server’s code never ends with an error that nothing handles',
  instructions: ['README.md#rules-for-all-labs', 'An uncaught exception or an unhandled rejection fails the test'],
});

export const validAnswers: Rule = ALL_LABS.rule('valid-answers', {
  narrows: noUncaughtError,
  kind: 'safety',
  sentence: 'a method that the test calls returns a value of the form that the lab prescribes',
  instructions: ['README.md#rules-for-all-labs', 'export what its stub does'],
});

export const processStays: Rule = ALL_LABS.rule('no-exit', {
  kind: 'safety',
  sentence: 'a server’s code does not end its process',
  instructions: ['README.md#rules-for-all-labs', 'It must not end its process'],
});

export const noDeadlock: Rule = ALL_LABS.rule('no-deadlock', {
  kind: 'liveness',
  sentence: 'no goroutine keeps a server from answering forever',
  course: 'a test fails if a server never answers',
});

export const stepsEnd: Rule = ALL_LABS.rule('steps-end', {
  kind: 'liveness',
  sentence: 'a server’s code finishes handling every timer, RPC and call',
  instructions: ['README.md#rules-for-all-labs', 'So a loop that polls must sleep'],
});

export const testsEnd: Rule = ALL_LABS.rule('tests-end', {
  kind: 'liveness',
  sentence: 'a test ends within its limits of virtual time, events and bytes',
  instructions: ['README.md#rules-for-all-labs', 'Most tests allow {{test.TOTAL_MS}} for their main phase.'],
});

export const runsEnd: Rule = ALL_LABS.rule('cpu-limit', {
  name: 'runs end',
  kind: 'liveness',
  sentence: 'a run stays within its limit of CPU time',
  instructions: ['README.md#rules-for-all-labs', 'or exceed the course’s limits of CPU time and memory'],
});

export const memorySuffices: Rule = ALL_LABS.rule('memory-limit', {
  name: 'memory suffices',
  kind: 'safety',
  sentence: 'a run stays within its limit of memory',
  instructions: ['README.md#rules-for-all-labs', 'or exceed the course’s limits of CPU time and memory'],
});

export const determinism: Rule = ALL_LABS.rule('determinism', {
  kind: 'safety',
  sentence: 'the same submission, test and seed give the same run, event for event',
  instructions: ['README.md#rules-for-all-labs', 'The same seed gives the same run.'],
});

export const courseTestPasses: Rule = ALL_LABS.rule('course-test-passes', {
  name: 'the test passes',
  kind: 'safety',
  sentence: 'the course’s own test runs to its end, and reports no failure',
  course: 'the handout’s _test.go files',
});

export const scenarioPasses: Rule = ALL_LABS.rule('scenario-passes', {
  name: 'the scenario passes',
  kind: 'safety',
  sentence: 'the scenario’s assertions and the lab’s invariants hold',
  course: 'a *.scenario.ts file that the config names',
});

/** Only `--race` makes it an error. */
export const noDataRace: Rule = ALL_LABS.rule('no-data-race', {
  kind: 'safety',
  sentence: 'of two accesses to a variable, one of them a write, one happens before the other',
  paper: 'The Go Memory Model',
  weights: { instructions: 'warning', pages: 'warning' },
});

export const noPanicAfterKill: Rule = ALL_LABS.rule('no-panic-after-kill', {
  name: 'no panic after Kill',
  kind: 'safety',
  sentence: 'a server does not panic after Kill: in the course’s tester, that ends all tests',
  course: 'all servers share one process up to 2025',
  weights: { instructions: 'warning', pages: 'warning' },
});

export const noSharedVariables: Rule = ALL_LABS.rule('no-shared-variables', {
  kind: 'safety',
  sentence: 'servers communicate only through RPCs',
  course: 'all servers share one process up to 2025',
  weights: { instructions: 'warning', pages: 'warning' },
});

export const originalHandout: Rule = ALL_LABS.rule('original-handout', {
  kind: 'safety',
  sentence: 'a solution works with the course’s own tester, labrpc and persister',
  course: 'the course grades with its own copies of these files',
  weights: { instructions: 'warning', pages: 'warning' },
});
