import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { EXIT } from '../../src/base/errors.ts';
import { LabsProcess } from './labs-process.mjs';
import { failedTokenIn, reportsIn } from './reports.mjs';

/** @typedef {import('./labs-process.mjs').Labs} Labs */
/** @typedef {import('./reports.mjs').Report} Report */

/** A command has ended without a verdict. */
export class NoVerdict extends Error {
  /** @param {LabsProcess} command */
  constructor({ isCutOff, exitCode, stderr, cpuS }) {
    super(isCutOff ? 'the limit of CPU time' : stderr.trim() || `labs has ended with exit code ${exitCode}`);
    /** `invalid`: labs has refused the code, usually because it does not compile. */
    this.outcome = isCutOff ? 'cut off' : exitCode === EXIT.usage ? 'invalid' : 'error';
    this.cpuS = cpuS;
  }
}

/**
 * Follows a default run up to the first report that is new. `--bail` would stop at the failure of another bug.
 *
 * @param {Labs} labs
 * @param {{ folder: string, parts: string[] }} code
 * @param {(report: Report) => boolean | Promise<boolean>} isNew
 * @returns {Promise<{ report?: Report, cpuS: number }>} with the time until the report was printed, or of the whole run.
 * @throws NoVerdict
 */
export async function findReport(labs, { folder, parts }, isNew) {
  const firstNew = async (reports) => {
    for (const report of reports) if (await isNew(report)) return report;
    return undefined;
  };
  const { command, reports } = start(labs, folder, ['test', ...parts, '--jobs', '1']);
  for await (const line of command.lines()) {
    const token = failedTokenIn(line);
    if (token === undefined) continue;
    const { cpuS } = command;
    const report = await command.suspendFor(async () => {
      const replayed = await reportsOf(labs, folder, ['replay', token]);
      // Findings are printed only at the end.
      return firstNew(replayed.reports.filter(({ kind }) => kind === 'failure'));
    });
    if (report !== undefined) return { report, cpuS };
  }
  return { report: await firstNew(reports()), cpuS: command.cpuS };
}

/**
 * Runs `labs test` or `labs replay` to its end.
 *
 * @param {Labs} labs
 * @returns {Promise<{ reports: Report[], cpuS: number }>}
 * @throws NoVerdict
 */
export async function reportsOf(labs, folder, args) {
  const { command, reports } = start(labs, folder, args);
  for await (const _ of command.lines());
  return { reports: reports(), cpuS: command.cpuS };
}

function start(labs, folder, args) {
  const path = join(labs.scratch, `${args[0]}.json`);
  rmSync(path, { force: true });
  const seed = args[0] === 'test' && labs.baseSeed !== undefined ? ['--seed', `${labs.baseSeed}`] : [];
  const command = new LabsProcess(labs, folder, [...args, ...seed, '--report', `json=${path}`]);
  const reports = () => {
    if (command.exitCode === null || !existsSync(path)) throw new NoVerdict(command);
    const document = JSON.parse(readFileSync(path, 'utf8'));
    const statuses = document.parts.flatMap(({ tests }) => tests.map(({ status }) => status));
    // In a part with two labs, one may not compile while the other runs.
    if (statuses.includes('build-error')) throw new NoVerdict({ ...command, exitCode: EXIT.usage });
    if (statuses.includes('harness-error')) throw new NoVerdict(command);
    return reportsIn(document);
  };
  return { command, reports };
}
