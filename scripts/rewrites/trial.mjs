import { RandomStream } from '../../src/base/random.ts';
import { shellWord } from '../../src/base/shell-word.ts';
import { REWRITE_NAMES } from './rewrite.mjs';

/**
 * @typedef {import('../soak/choose-targets.mjs').Target} Target
 * @typedef {import('./planted-bugs.mjs').PlantedBug} PlantedBug
 * @typedef {import('../../src/runner/verdict/run-result.ts').PlannedRun} PlannedRun
 *
 * @typedef {{ target: Target, bug?: PlantedBug }} Subject a part of a correct design, perhaps with a planted bug.
 * @typedef {Subject & { seed: number, runs: PlannedRun[], rewrites: string[] }} Trial
 */

/** Most rewrites are applied together, because building the code costs more than running it. */
const REWRITE_CHANCE = 0.75;

/** @type {(planned: import('../../src/round/plan/plan.ts').PlannedTest) => boolean} */
const isCheap = ({ test, runs }) => !test.isLong && test.shortRuns === undefined && runs[0].steered === undefined;

/**
 * The handout's own tests are left out, because they need a build of their own. So is a design that borrows a lab from another folder.
 *
 * @type {(targets: Target[], bugs: PlantedBug[]) => Subject[]}
 */
export function subjectsOf(targets, bugs) {
  return targets
    .filter(({ design, plan }) => design.with === undefined && !plan.tests.some(({ test }) => test.original))
    .flatMap((target) => {
      const { design, plan } = target;
      const isHere = (bug) => bug.design === design.id && plan.tests.some(({ test }) => test.name === bug.test);
      return [{ target }, ...bugs.filter(isHere).map((bug) => ({ target, bug }))];
    });
}

/**
 * A trial has two tests of a part: the bug's own or a drawn one, and a cheap one. The same seed gives the same trial,
 * even if the target has only the trial's tests.
 *
 * @type {(subject: Subject, seed: number, rewrites?: string[]) => Trial}
 */
export function drawTrial({ target, bug }, seed, rewrites) {
  const random = (name) => new RandomStream(seed, name);
  const rankOf = ({ test }) =>
    test.name === bug?.test ? -1 : random(test.name).float() + Number(test.isLong === true);
  const [first, ...others] = target.plan.tests.toSorted((a, b) => rankOf(a) - rankOf(b));
  const runs = [first, others.find(isCheap) ?? []]
    .flat()
    .map(({ test, runs }) => ({ ...(bug || runs[0].steered ? { test } : random(test.id).pick(runs)), seed }));
  const drawn = REWRITE_NAMES.filter((name) => random(`use ${name}`).chance(REWRITE_CHANCE));
  return { target, bug, seed, runs, rewrites: rewrites ?? drawn };
}

/** @type {(trial: Trial) => string} */
export function repeatCommand({ target: { design, part, plan }, bug, seed, runs, rewrites }) {
  const options = {
    course: plan.workspace.config.course.id,
    design: `^${design.id}$`,
    test: `^(${runs.map(({ test }) => test.name).join('|')})$`,
    ...(bug && { bug: bug.id }),
    rewrites: rewrites.join(','),
    repeat: String(seed),
  };
  const words = Object.entries(options).flatMap(([name, value]) => [`--${name}`, shellWord(value)]);
  return ['npm run soak --', part, ...words].join(' ');
}
