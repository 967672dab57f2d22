import { randomInt } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { IdleWorkers } from '../../src/runner/execution/idle-workers.ts';
import { FairTurns } from '../soak/fair-turns.mjs';
import { drawTrial } from './trial.mjs';
import { Workshop } from './workshop.mjs';

/**
 * @typedef {import('./trial.mjs').Trial} Trial
 * @typedef {(trial: Trial, result: import('./workshop.mjs').TrialResult) => void} OnTrial
 */

/** Most tests take a second or less. A bug that keeps a test busy up to its budget would take the time of a hundred other trials. */
const PATIENCE_MS = 30_000;

/**
 * Plays fresh trials. Both languages get the same time. Within each, so do correct and buggy code, and then the labs.
 *
 * @param {import('./trial.mjs').Subject[]} subjects
 * @param {{ home: string, jobs: number, rewrites?: string[], isOver: () => boolean, onTrial: OnTrial }} options
 */
export async function soakRewrites(subjects, { home, jobs, rewrites, isOver, onTrial }) {
  const labOf = ({ target: { part, plan } }) =>
    plan.tests[0].test.entry.standalone ? 'standalone' : part.split('/')[0];
  const turns = new FairTurns(subjects, [
    ({ target }) => target.design.language,
    ({ bug }) => bug === undefined,
    labOf,
  ]);
  const workers = new IdleWorkers(jobs);

  async function work() {
    const folder = mkdtempSync(join(home, 'trials-'));
    const workshop = new Workshop(folder, workers, PATIENCE_MS);
    while (!isOver()) {
      const subject = turns.next();
      const [trial, startMs] = [drawTrial(subject, randomInt(1e9), rewrites), performance.now()];
      const result = await workshop.play(trial);
      turns.charge(subject, performance.now() - startMs);
      onTrial(trial, result);
    }
    rmSync(folder, { recursive: true, force: true });
  }

  try {
    await Promise.all(Array.from({ length: jobs }, work));
  } finally {
    workers.close();
  }
}

/** Plays one trial, and leaves its two programs in a folder. @type {(trial: Trial, folder: string, onTrial: OnTrial) => Promise<void>} */
export async function repeatTrial(trial, folder, onTrial) {
  const workers = new IdleWorkers(1);
  try {
    onTrial(trial, await new Workshop(folder, workers).play(trial));
  } finally {
    workers.close();
  }
}
