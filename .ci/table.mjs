// times.tsv has a row for each job: its CPU time when it last passed, and its last result in a long run.
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** @typedef {{ job: string, cpuS?: string, result?: string, date?: string, commit?: string, inputs?: string }} Row */

export const TABLE = '.ci/times.tsv';
const PATH = join(import.meta.dirname, '..', TABLE);
const COLUMNS = ['job', 'cpuS', 'result', 'date', 'commit', 'inputs'];

/** @returns {Map<string, Row>} */
export function readTable() {
  const [, ...lines] = readFileSync(PATH, 'utf8').trimEnd().split(/\r?\n/);
  const rows = lines.map((line) => Object.fromEntries(line.split('\t').map((cell, at) => [COLUMNS[at], cell])));
  return new Map(rows.map((row) => [row.job, row]));
}

/**
 * Changes the given cells of a job's row. The table stays whole if the run is killed meanwhile.
 *
 * @param {Row} cells
 */
export function updateRow(cells) {
  const table = readTable();
  table.set(cells.job, { ...table.get(cells.job), ...cells });
  const lines = [...table.values()].map((row) =>
    COLUMNS.map((name) => row[name])
      .join('\t')
      .trimEnd(),
  );
  writeFileSync(`${PATH}.new`, `${[COLUMNS.join('\t'), ...lines.sort()].join('\n')}\n`);
  renameSync(`${PATH}.new`, PATH);
}

/** @type {(jobs: import('./jobs.mjs').Job[], table: Map<string, Row>) => number} */
export const storedCpuS = (jobs, table) => jobs.reduce((sum, { name }) => sum + Number(table.get(name)?.cpuS ?? 0), 0);
