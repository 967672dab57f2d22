// The results of long runs, from which an interrupted run goes on. The file is not committed.
import { appendFileSync, existsSync, readFileSync } from 'node:fs';

/** @typedef {{ job: string, commit: string, result: 'passed' | 'failed' }} Row */

export const PROGRESS = '.ci/progress.tsv';

/** @type {(row: Row) => void} */
export function addRow({ job, commit, result }) {
  appendFileSync(PROGRESS, `${[job, commit, result].join('\t')}\n`);
}

/** @returns {Row[]} the oldest first. */
export function readRows() {
  const lines = existsSync(PROGRESS) ? readFileSync(PROGRESS, 'utf8').split(/\r?\n/) : [];
  return lines.map((line) => line.split('\t')).map(([job, commit, result]) => ({ job, commit, result }));
}

/**
 * A pass counts only for its commit, and only until the job fails.
 *
 * @type {(rows: Row[], commit: string) => Set<string>}
 */
export function passedJobs(rows, commit) {
  const passed = new Set();
  for (const row of rows) {
    if (row.result !== 'passed') passed.delete(row.job);
    else if (row.commit === commit) passed.add(row.job);
  }
  return passed;
}
