import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { LabsError } from '../../src/base/errors.ts';
import { addCauses } from '../../src/failures/root-cause/add-causes.ts';
import { Explainer } from '../../src/failures/root-cause/explainer.ts';
import { causesOf } from '../../src/report/causes.ts';
import { makeDocument } from '../../src/report/document.ts';
import { loadCode } from '../../src/round/load-code.ts';
import { runContext } from '../../src/round/plan/plan.ts';
import { openWorkspace } from '../../src/round/plan/workspace.ts';
import { TestRunner } from '../../src/runner/execution/test-runner.ts';
import { writePatched } from '../../src/runner/submission/source-patch.ts';
import { VERDICTS } from '../../src/runner/verdict/points.ts';
import { compare, PASSES } from './compare.mjs';
import { rewrite } from './rewrite.mjs';

/**
 * @typedef {import('./trial.mjs').Trial} Trial
 * @typedef {import('./compare.mjs').Mark} Mark
 * @typedef {{ applied: string[], findings: string[], notes: string[], isGivenUp?: true }} TrialResult
 */

/** Plays trials, one after the other. It always uses the same two folders, so Go compiles only the packages that differ. */
export class Workshop {
  #home;
  #workers;
  #patienceMs;

  /**
   * @param {string} home
   * @param {import('../../src/runner/execution/idle-workers.ts').WorkerSource} workers
   * @param {number} [patienceMs] the real time after which a trial's first seed is given up. A difference is always followed to its end.
   */
  constructor(home, workers, patienceMs) {
    this.#patienceMs = patienceMs;
    this.#home = home;
    this.#workers = workers;
  }

  /** @type {(trial: Trial) => Promise<TrialResult>} */
  async play(trial) {
    const { target, bug, seed, runs, rewrites } = trial;
    const [original, rewritten] = ['original', 'rewritten'].map((name) => this.#copy(trial, name));
    const { language, mayBreak = [] } = target.design;
    const applied = rewrite(rewritten, {
      language,
      entries: runs.map(({ test }) => test.entry),
      names: rewrites,
      seed,
    });
    const versions = { original: this.#marker(trial, original), rewritten: this.#marker(trial, rewritten) };
    try {
      if (bug !== undefined) return { applied, ...(await compare(versions, seed)) };
      const { tests } = await versions.rewritten(seed);
      const failed = tests.filter(({ outcome, property }) => outcome !== PASSES && !mayBreak.includes(property));
      const findings = failed.map(({ name, outcome, message }) => `${name} ${outcome}: ${message}`);
      return { applied, findings, notes: [] };
    } catch (error) {
      if (error.name === 'TimeoutError') return { applied, findings: [], notes: [], isGivenUp: true };
      const detail = error instanceof LabsError ? `${error.message}\n${error.hint ?? ''}` : error.stack;
      return { applied, findings: [`the trial did not end: ${detail}`], notes: [] };
    }
  }

  /** @type {(trial: Trial, name: string) => string} */
  #copy({ target: { plan }, bug }, name) {
    const folder = join(this.#home, name);
    rmSync(folder, { recursive: true, force: true });
    cpSync(plan.settings.code.submission, folder, { recursive: true });
    writePatched(folder, bug?.patches ?? []);
    return folder;
  }

  /** The code is built when it is first needed. @type {(trial: Trial, folder: string) => (seed: number) => Promise<Mark>} */
  #marker({ target: { plan }, bug, runs, seed: firstSeed }, folder) {
    const options = { ...plan.settings.code, submission: folder, looks: bug !== undefined };
    let [workspace, submission] = [];
    return async (seed) => {
      workspace ??= openWorkspace(options);
      submission ??= await loadCode(runs, options, workspace);
      const signal = seed === firstSeed && this.#patienceMs ? AbortSignal.timeout(this.#patienceMs) : undefined;
      const { limits } = workspace.config;
      const setting = { submission, limits, signal, consoleFd: undefined, workers: this.#workers };
      const runner = new TestRunner(setting);
      try {
        const results = [];
        for (const plannedRun of runs) results.push(await runner.finish({ ...plannedRun, seed }));
        // Only the places in the source can tell apart two failures of one kind.
        const errorsIn = (all) =>
          causesOf(makeDocument(all, runContext({ ...plan, workspace }))).filter(
            ({ severity }) => severity === 'error',
          );
        const needsPlaces = errorsIn(results).some(({ outcomes }) => outcomes.length > 1);
        const explain = () => addCauses(results, new Explainer(setting, runner), { onError: rethrow });
        return { tests: results.map(outcomeOf), errors: errorsIn(needsPlaces ? await explain() : results).length };
      } finally {
        runner.close();
      }
    };
  }
}

/** @type {(error: unknown) => never} */
function rethrow(error) {
  throw error;
}

/** @type {(result: import('../../src/runner/verdict/run-result.ts').FinishedRun) => Mark['tests'][number]} */
function outcomeOf({ plannedRun, run: { status, failure } }) {
  const outcomes = { passed: PASSES, failed: `breaks ${failure?.rule ?? failure?.property}` };
  const outcome = outcomes[VERDICTS[status]] ?? 'has no verdict';
  return { name: plannedRun.test.name, outcome, property: failure?.property, message: failure?.message };
}
