import { repeatCommand } from './trial.mjs';

/** Counts the trials of rewrites, and words those that need a look. */
export class TrialReport {
  /** @type {{ language: string, isOfBug: boolean, applied: string[], hasFinding: boolean }[]} */
  #trials = [];
  #givenUp = 0;

  /** @returns {boolean} */
  get hasPassed() {
    return !this.#trials.some(({ hasFinding }) => hasFinding);
  }

  /** @type {(trial: import('./trial.mjs').Trial, result: import('./workshop.mjs').TrialResult) => string[]} the texts to print. */
  add(trial, { applied, findings, notes, isGivenUp }) {
    const { target, bug } = trial;
    const { id, language } = target.design;
    if (isGivenUp) this.#givenUp++;
    else this.#trials.push({ language, isOfBug: bug !== undefined, applied, hasFinding: findings.length > 0 });
    const describe = (label) => (text) =>
      `${label} ${id}${bug ? ` with the bug ${bug.id}` : ''}: ${text}\n  ${repeatCommand(trial)}`;
    if (isGivenUp) return [describe('given up, rewritten')('its tests take too long for a soak')];
    return [...findings.map(describe('FAIL rewritten')), ...notes.map(describe('by chance, rewritten'))];
  }

  /** @returns {string} for each language, its trials and the number of those in which each rewrite has changed the tested code. */
  summary() {
    const rows = [...Map.groupBy(this.#trials, ({ language }) => language)].map(([language, trials]) => {
      const bugs = trials.filter(({ isOfBug }) => isOfBug).length;
      const applied = trials.flatMap((each) => each.applied).sort();
      const counts = [...Map.groupBy(applied, String)].map(([name, { length }]) => `${name} ${length}`);
      return `${language}: ${trials.length - bugs} correct, ${bugs} with a bug; ${counts.join(', ')}`;
    });
    const failed = this.#trials.filter(({ hasFinding }) => hasFinding).length;
    return [
      ...rows,
      `Rewrites: ${this.#trials.length - failed} passed, ${failed} failed, ${this.#givenUp} given up`,
    ].join('\n');
  }
}
