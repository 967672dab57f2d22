// A sweep tries many cases of one subject. It runs whole only after a change of that subject.
import { isBelow } from './jobs.mjs';

/**
 * @typedef {object} Sweep
 * @property {string[]} jobs test files, or folders of them.
 * @property {string[]} about the folders and files whose changes the sweep has to try.
 * @property {boolean} [triesOtherGo] true if it does more for a release, so that only a release's pass counts for one.
 */

/** @type {(...names: string[]) => string[]} */
const long = (...names) => names.map((name) => `tests/long/${name}${name.endsWith('/') ? '' : '.test.ts'}`);

const LAB_TESTS = ['src/labs', 'src/testkit', 'packages/porcupine-ts/src'];
const GO_SOLUTIONS = ['reference/go', 'reference/go-2024', 'reference/go-since-2025', 'reference/styles'];
const GO_RUNTIME = ['src/sdk/go', 'src/submission/go', 'src/harness/nodes/go'];
const EXPLANATIONS = [
  ...LAB_TESTS,
  'src/failures',
  'src/harness/nodes/variables',
  'reference/labs',
  ...GO_SOLUTIONS,
  'tests/long/failures',
];

/**
 * No guard of the sandbox, released token or old run folder belongs here.
 *
 * @type {Sweep[]}
 */
export const SWEEPS = [
  {
    jobs: long('failures/corpus/', 'failures/proved-places', 'testkit/broken-rules'),
    about: [
      ...EXPLANATIONS,
      'reference/planted-bugs/labs',
      'reference/planted-bugs/student',
      'src/cli/explain',
      'tests/fixtures/explanations',
    ],
  },
  {
    jobs: long('failures/correct-code/'),
    about: [...EXPLANATIONS, 'src/execution/holds', 'src/sdk/go/prepare', 'scripts/try-rules.mjs'],
  },
  {
    // Explanations of kinds of failures that the corpus lacks.
    jobs: long(
      'failures/excerpts',
      'failures/cut-records',
      'failures/native-notes',
      'failures/originals',
      'failures/own-variables',
      'failures/quoted-lines',
      'failures/seen-in-originals',
      'failures/go-stalls',
      'failures/half-written',
      'failures/last-moments',
      'failures/layers',
      'failures/links',
      'failures/real-stacks',
      'failures/repeats',
      'failures/trail',
      'failures/causes',
      'failures/damage',
      'failures/known-statements',
      'failures/native-trace',
      'failures/only-seen',
      'failures/promises',
      'failures/stall',
      'failures/step-rules',
      'failures/try-rules',
    ),
    about: [
      ...EXPLANATIONS,
      'reference/planted-bugs/labs',
      'src/execution',
      'src/round',
      'src/report',
      'src/cli/explain',
      'src/prints',
      'src/sdk',
      'src/submission/typescript',
      'scripts/try-rules.mjs',
    ],
  },
  {
    jobs: long('class/grade-agrees/'),
    about: [...LAB_TESTS, 'src/harness', 'src/class/executors', 'src/sandbox', 'tests/fixtures/digests'],
  },
  {
    jobs: long('labs/styles/', 'labs/traits', 'labs/student-bugs', 'labs/public-habits', 'labs/go-planted-bugs'),
    about: [...LAB_TESTS, 'src/sdk/go', ...GO_SOLUTIONS, 'reference/planted-bugs'],
  },
  {
    jobs: long(
      'selfcheck/correct-solutions/',
      'selfcheck/mechanical-bugs',
      'selfcheck/reported-bugs',
      'selfcheck/selfcheck',
      'labs/course-verdicts',
      'labs/mapreduce-verdicts',
      'labs/planted-bugs',
      'labs/ports-since-2025',
      'labs/search',
    ),
    about: [
      ...LAB_TESTS,
      'src/selfcheck',
      'reference/labs',
      'reference/second-raft',
      'reference/variants',
      'reference/planted-bugs',
    ],
  },
  {
    jobs: long(
      'lectures/lectures',
      'compare/random-faults',
      'compare/planted-system-bugs',
      'compare/trials',
      'compare/figures',
      'compare/bitcoin',
      'compare/bitcoin-bugs',
      'compare/blockstack',
      'compare/double-spend',
      'compare/ethereum',
      'compare/farm',
      'compare/rpc',
      'compare/spanner',
      'compare/spanner-promises',
      'compare/sundr',
      'compare/zookeeper',
      'manual/papers',
    ),
    about: [
      'src/lectures',
      'src/compare',
      'src/cli/compare',
      'src/checker',
      'packages/porcupine-ts/src',
      'reference/systems',
      'reference/planted-bugs',
    ],
  },
  {
    jobs: long(
      'sdk/conformance',
      'sdk/race-suite',
      'sdk/as-at-home',
      'sdk/randomness',
      'sdk/scheduling',
      'sdk/holds',
      'sdk/habits',
      'sdk/originals',
      'harness/collector',
      'harness/files',
      'harness/processes',
      'harness/machine-limits',
      'execution/native-holds',
      'cli/go-test-settings',
      'execution/mapreduce-machine',
      'submission/shorten-jumps',
      'cli/drawn-commands',
      'release/go-versions',
      'release/native-traces',
    ),
    about: [...GO_RUNTIME, 'src/execution/go-test', 'src/execution/holds', 'src/cli/go', 'tests/go', '.ci/install'],
  },
  {
    jobs: long('sdk/library', 'sdk/races', 'submission/edits/newest-go', 'submission/edits/loop-variables'),
    about: [...GO_RUNTIME, 'src/submission', 'tests/go', '.ci/install'],
    triesOtherGo: true,
  },
  {
    jobs: long(
      'release/edits-oldest-go',
      'release/edits-oldest-native-go',
      'submission/damaged-handouts',
      'submission/edits/saves',
    ),
    about: ['src/submission', 'src/config/handout', 'src/round', 'tests/long/submission'],
  },
  {
    jobs: long('submission/cache-faults'),
    about: ['src/base', 'src/submission', 'src/round', 'src/execution'],
  },
  {
    // The forms that a handout can have.
    jobs: long('submission/handout-faults', 'cli/next-handout', 'cli/mapreduce-mains', 'labs/go-layouts'),
    about: ['src/submission', 'src/config/handout', 'src/labs/courses', 'src/class/intake', 'src/sdk/go', 'tests/go'],
  },
  {
    // The edits with which a change in Go may get around the base's tests. `go-journey` has the feature.
    jobs: long('cli/pull-requests/go-rules', 'cli/pull-requests/stand-ins'),
    about: ['src/cli/ci', 'src/plan', 'src/round', 'src/config', 'src/submission/handout', 'tests/pull-requests'],
  },
  {
    jobs: ['direct', 'key-value', 'model', 'sentence'].map(
      (name) => `packages/porcupine-ts/tests/${name}-verdicts.test.ts`,
    ),
    about: ['packages/porcupine-ts'],
  },
  {
    jobs: long('release/class-of-150', 'release/handout-class-of-10', 'class/one-mark'),
    about: ['src/class', 'src/execution/go-test', 'src/cli/grade', 'src/cli/export'],
  },
  {
    // What can go wrong in grading. The journeys in `cli` and `class/grade` have the features.
    jobs: long('class/queue', 'class/autograder-time'),
    about: [
      'src/class',
      'src/execution',
      'src/sandbox',
      'src/cli/grade',
      'src/cli/export',
      'src/cli/worker',
      'templates',
    ],
  },
  {
    // They read what the commands print.
    jobs: long('release/go-benchmarks'),
    about: [
      ...GO_RUNTIME,
      'bench',
      'src/execution',
      'src/report',
      'src/class',
      'src/cli/explain',
      'src/cli/go',
      'src/cli/run-tests',
    ],
  },
  {
    jobs: ['tests/platforms/wine'],
    about: ['src/base', 'src/submission', 'src/execution', 'bin', 'scripts'],
  },
];

const SAMPLED_SHARE = 0.1;

/** @type {(name: string) => Sweep | undefined} */
export const sweepOf = (name) => SWEEPS.find(({ jobs }) => jobs.some((path) => isBelow(name, path)));

/**
 * The files of sweeps that run although their subjects have not changed: those that ran longest ago, for a tenth of the
 * sweeps' CPU time. A file that has ever failed runs anyway.
 *
 * @param {string[]} names of all jobs.
 * @param {Map<string, import('./table.mjs').Row>} table
 * @returns {string[]}
 */
export function sampleOf(names, table) {
  const rows = names
    .filter(sweepOf)
    .flatMap((name) => table.get(name) ?? [])
    .filter(({ lastFailure }) => !lastFailure)
    .map((row) => ({ ...row, cpuS: Number(row.cpuS ?? 0) }))
    .sort((a, b) => `${a.date} ${a.job}`.localeCompare(`${b.date} ${b.job}`));
  let leftS = SAMPLED_SHARE * rows.reduce((sum, { cpuS }) => sum + cpuS, 0);
  const sample = [];
  for (const { job, cpuS } of rows) {
    if (sample.length > 0 && cpuS > leftS) continue;
    sample.push(job);
    leftS -= cpuS;
  }
  return sample;
}
