import { randomInt } from 'node:crypto';
import { remembered } from '../../src/base/remembered.ts';
import { loadCode } from '../../src/round/load-code.ts';
import { runsOf } from '../../src/round/plan/plan.ts';
import { IdleWorkers } from '../../src/runner/execution/idle-workers.ts';
import { Search } from '../../src/runner/execution/search/search.ts';
import { TestRunner } from '../../src/runner/execution/test-runner.ts';
import { isSearch } from '../../src/testkit/lab-test/lab-test.ts';
import { isRefuted } from '../../src/testkit/lab-test/observations/observation.ts';
import { FairTurns } from './fair-turns.mjs';

/**
 * @typedef {import('./choose-targets.mjs').Target} Target
 * @typedef {import('../../src/runner/verdict/run-result.ts').FinishedRun} FinishedRun
 */

/** A worker stays with a target for this long, because loading other code takes longer than many runs. */
const TURN_MS = 2_000;

const freshSeed = () => randomInt(1e9);

/** The many small parts of Gossip Glomers and Maelstrom count as one. @type {(target: Target) => string} */
const shareOf = ({ part, plan }) => (plan.tests[0].test.entry.standalone ? 'standalone' : part);

/**
 * Plays the targets with fresh seeds. All parts get the same time, as do a part's languages, and a language's designs. Half of a
 * target's time goes to its search, and its other tests share the rest.
 *
 * @param {Target[]} targets
 * @param {{ jobs: number, isOver: () => boolean, onRun: (target: Target, result: FinishedRun, refuted: object[]) => void }} options
 */
export async function soak(targets, { jobs, isOver, onRun }) {
  const turns = new FairTurns(targets, [shareOf, ({ part }) => part, ({ design }) => design.language]);
  const testsOf = remembered(({ plan }) => new FairTurns(plan.tests, [({ test }) => isSearch(test)]));
  const codeOf = remembered(({ plan }) => loadCode(runsOf(plan), plan.settings.code, plan.workspace));
  const verifiedOf = remembered(() => new Set());
  const workers = new IdleWorkers(jobs);

  async function takeTurn(target, playerOf) {
    // The charge in advance sends the other workers elsewhere.
    turns.charge(target, TURN_MS);
    const { limits } = target.plan.workspace.config;
    const runner = new TestRunner({ submission: await codeOf(target), limits, consoleFd: undefined, workers });
    const endMs = performance.now() + TURN_MS;
    try {
      do {
        const test = testsOf(target).next();
        const startMs = performance.now();
        const result = await playerOf(test)(runner);
        onRun(target, result, await refutedIn(result, runner, verifiedOf(target)));
        testsOf(target).charge(test, performance.now() - startMs);
      } while (performance.now() < endMs && !isOver());
    } finally {
      runner.close();
    }
    turns.charge(target, performance.now() - endMs);
  }

  async function work() {
    // Each worker has its own searches, so none waits for another's results.
    const playerOf = remembered(makePlayer);
    while (!isOver()) await takeTurn(turns.next(), playerOf);
  }

  try {
    await Promise.all(Array.from({ length: jobs }, work));
  } finally {
    workers.close();
  }
}

/**
 * The warnings of a run that its record contradicts. Each kind of observation is verified once in each test.
 *
 * @param {FinishedRun} result
 * @param {TestRunner} runner
 * @param {Set<string>} verified
 */
async function refutedIn({ plannedRun, run }, runner, verified) {
  const keyOf = ({ observation }) => `${plannedRun.test.id} ${observation.kind}`;
  const due = (run.findings ?? []).filter((finding) => finding.observation && !verified.has(keyOf(finding)));
  if (due.length === 0) return [];
  for (const finding of due) verified.add(keyOf(finding));
  const { run: again, observations } = await runner.run(plannedRun, 'events');
  return (again.findings ?? []).filter((finding) => observations.record && isRefuted(finding, observations.record));
}

/**
 * @param {import('../../src/round/plan/plan.ts').PlannedTest} planned its runs give the mix of plain runs, holds and the race detector.
 * @returns {(runner: TestRunner) => Promise<FinishedRun>} a function that grades one more run.
 */
function makePlayer({ test, runs }) {
  const [{ steered }] = runs;
  if (steered === undefined) return (runner) => runner.finish({ ...runs[randomInt(runs.length)], seed: freshSeed() });
  const search = new Search({ scenarios: [test], seed: freshSeed(), ...steered });
  let place = 0;
  return async (runner) => {
    const result = await runner.finish(search.runAt(place));
    search.note(place++, result.run);
    return result;
  };
}
