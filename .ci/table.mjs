// times.tsv has a row for each job: its CPU time when it last passed, and its last result.
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * @typedef {object} Row
 * @property {string} job
 * @property {string} [cpuS]
 * @property {string} [result]
 * @property {string} [date]
 * @property {string} [commit] ends in `+` if the checkout had uncommitted changes.
 * @property {string} [tools] the versions of Node and Go.
 * @property {string} [release] the version, if the result is from its candidate.
 * @property {string} [lastFailure] the commit at which the job last failed.
 */

export const TABLE = '.ci/times.tsv';
const PATH = join(import.meta.dirname, '..', TABLE);
const COLUMNS = ['job', 'cpuS', 'result', 'date', 'commit', 'tools', 'release', 'lastFailure'];

/** @type {(text?: string) => Map<string, Row>} */
export function readTable(text = readFileSync(PATH, 'utf8')) {
  const [, ...lines] = text.trimEnd().split(/\r?\n/);
  const rows = lines.map((line) => Object.fromEntries(line.split('\t').map((cell, at) => [COLUMNS[at], cell])));
  return new Map(rows.map((row) => [row.job, row]));
}

/**
 * @param {import('./jobs.mjs').Job} job
 * @param {{ hasPassed: boolean, cpuS?: number, commit: string, tools: string, release: string }} result
 */
export function recordResult({ name }, { hasPassed, cpuS, ...tested }) {
  const row = { job: name, date: new Date().toISOString().replace(/\.\d+/, ''), ...tested };
  if (hasPassed) updateRow({ ...row, result: 'passed', ...(cpuS !== undefined && { cpuS }) });
  else updateRow({ ...row, result: 'failed', lastFailure: tested.commit });
}

/**
 * Changes the given cells of a job's row. The table stays whole if the run is killed meanwhile.
 *
 * @param {Row} cells
 */
function updateRow(cells) {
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
