import { groupBy } from '../../src/base/group-by.ts';
import { replayContext } from '../../src/round/plan/replay-context.ts';
import { replayLine } from '../../src/runner/execution/replay-line.ts';
import { VERDICTS } from '../../src/runner/verdict/points.ts';

/** @typedef {import('./choose-targets.mjs').Target} Target */

/** Counts the runs of a soak, and words those that need a look. */
export class SoakReport {
  #runs;
  #verdicts = { passed: 0, failed: 0, undecided: 0 };
  #warnings = new Set();

  /** @param {Target[]} targets */
  constructor(targets) {
    this.#runs = new Map(targets.map((target) => [target, 0]));
  }

  /** @returns {boolean} */
  get hasPassed() {
    return this.#verdicts.failed + this.#verdicts.undecided === 0;
  }

  /**
   * @param {Target} target
   * @param {import('../../src/runner/verdict/run-result.ts').FinishedRun} result
   * @param {object[]} refuted the warnings that the run's record contradicts.
   * @returns {string[]} the texts to print. A warning costs no points, so it appears only once for each design.
   */
  add(target, { plannedRun, run }, refuted = []) {
    const { design, plan } = target;
    if (design.mayBreak?.includes(run.failure?.property)) return [];
    const verdict = refuted.length > 0 ? 'failed' : VERDICTS[run.status];
    this.#runs.set(target, this.#runs.get(target) + 1);
    this.#verdicts[verdict]++;
    const replay = replayLine(plannedRun, replayContext(plan.settings.code, plan.workspace));
    const describe = (label, { message }) =>
      `${label} ${plannedRun.test.name} with ${design.id}: ${message}\n  ${replay.replace('labs', 'node bin/labs.js')}`;
    if (refuted.length > 0) return refuted.map((finding) => describe('REFUTED', finding));
    if (verdict !== 'passed') return [describe(verdict === 'failed' ? 'FAIL' : 'NO VERDICT', run.failure)];
    const keyOf = ({ reason, property }) => `${design.id} ${reason} ${property}`;
    const unseen = (run.findings ?? []).filter((finding) => !this.#warnings.has(keyOf(finding)));
    for (const finding of unseen) this.#warnings.add(keyOf(finding));
    return unseen.map((finding) => describe('warning', finding));
  }

  /** @returns {string} the runs of each part and design, with a 0 where the time was too short, and then the totals. */
  summary() {
    const rows = [...groupBy([...this.#runs], ([{ part }]) => part)].map(
      ([part, counts]) => `${part}: ${counts.map(([{ design }, runs]) => `${design.id} ${runs}`).join(', ')}`,
    );
    const { passed, failed, undecided } = this.#verdicts;
    return [...rows, `Runs: ${passed} passed, ${failed} failed, ${undecided} without a verdict`].join('\n');
  }
}
