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
      'failures/go-stalls',
      'failures/half-written',
      'failures/last-moments',
      'failures/layers',
      'failures/links',
      'failures/real-stacks',
      'failures/repeats',
      'failures/trail',
    ),
    about: [...EXPLANATIONS, 'src/execution', 'src/round', 'src/report', 'src/cli/explain', 'src/sdk/go'],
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
    ),
    about: [
      'src/lectures',
      'src/compare',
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
      'harness/collector',
      'execution/mapreduce-machine',
      'submission/shorten-jumps',
      'cli/drawn-commands',
      'release/go-versions',
      'release/native-traces',
    ),
    about: [...GO_RUNTIME, 'src/execution/go-test', 'src/cli/go', 'tests/go', '.ci/install'],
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
    jobs: long('release/class-of-150', 'release/handout-class-of-10'),
    about: ['src/class', 'src/cli/grade', 'src/cli/export'],
  },
  {
    jobs: ['tests/platforms/wine'],
    about: ['src/base', 'src/submission', 'src/execution', 'bin', 'scripts'],
  },
];

export const TURNS = 10;

/** @type {(name: string) => Sweep | undefined} */
export const sweepOf = (name) => SWEEPS.find(({ jobs }) => jobs.some((path) => isBelow(name, path)));

/**
 * The tenth of the sweeps' files that a version of labs runs although their subjects have not changed.
 *
 * @param {string[]} names of all jobs.
 * @param {string} version
 * @returns {string[]}
 */
export function sampleOf(names, version) {
  const turn = (version.match(/\d+/g) ?? []).reduce((sum, number) => sum + Number(number), 0) % TURNS;
  return names
    .filter(sweepOf)
    .sort()
    .filter((_, index) => index % TURNS === turn);
}
