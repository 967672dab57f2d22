import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { withChange } from '../../scripts/line-changes.mjs';
import { changesBetween } from './changes-between.mjs';
import { drawMutants } from './draw-mutants.mjs';
import { findReport, NoVerdict, reportsOf } from './find-report.mjs';
import { LabsProcess } from './labs-process.mjs';
import { faultyLines, rankOfQuote } from './quotes.mjs';
import { isAmong } from './reports.mjs';

/** @typedef {import('./labs-process.mjs').Labs} Labs */
/** @typedef {import('./read-subjects.mjs').Subject} Subject */
/** @typedef {import('./results-file.mjs').ResultsFile} ResultsFile */

/**
 * @typedef {object} Result
 * @property {string} id
 * @property {'mutants' | 'pairs' | 'solutions'} group a solution's own result is that of its unchanged code.
 * @property {boolean} isRaft
 * @property {'reported' | 'survived' | 'unchanged' | 'cut off' | 'invalid' | 'error'} outcome
 * @property {number} cpuS CPU time of the default run with its build, up to the report.
 * @property {import('../../scripts/mutants.mjs').Change[]} changes
 * @property {import('./reports.mjs').Report} [report]
 * @property {import('./reports.mjs').Report[]} [reports] those of the unchanged code.
 * @property {string[]} [screen] the first lines of the report's explanation.
 * @property {number} [rank] the place of a changed line among the lines that the screen quotes.
 * @property {string} [reason] the reason for which there is no verdict.
 */

/** The height of a terminal that nobody has enlarged. */
const SCREEN_LINES = 24;

/**
 * Runs a solution unchanged, and then with one mutant after another. A mutant that does not compile is replaced by the next.
 *
 * @param {Labs} labs
 * @param {Subject} subject
 * @param {ResultsFile} file
 * @returns {AsyncGenerator<Result>}
 */
export async function* measureMutants(labs, subject, file, { mutants, seed }) {
  const { name, parts, isRaft } = subject;
  const folder = join(labs.scratch, 'solution');
  rmSync(folder, { recursive: true, force: true });
  cpSync(subject.folder, folder, { recursive: true, dereference: true, filter: (path) => basename(path) !== '.git' });
  const unchanged = await resultOf(file, { id: name, group: 'solutions', isRaft, changes: [] }, async () => ({
    outcome: 'unchanged',
    ...(await reportsOf(labs, folder, ['test', ...parts, '--jobs', '1'])),
  }));
  yield unchanged;
  let left = unchanged.outcome === 'unchanged' ? mutants : 0;
  for (const { id, source, ...change } of drawMutants(folder, subject.labFiles, seed)) {
    if (left === 0) return;
    if (!subject.files.includes(change.file)) continue;
    const facts = { id: `${name}/${id}`, group: 'mutants', isRaft, changes: [change] };
    writeFileSync(join(folder, change.file), withChange(source, change));
    const result = await resultOf(file, facts, () =>
      measureBug(labs, { folder, parts, changes: [change] }, (report) => !isAmong(report, unchanged.reports)),
    );
    writeFileSync(join(folder, change.file), source);
    if (result.outcome !== 'invalid') left--;
    yield result;
  }
}

/**
 * Runs the code before a fix. The fixed code runs only the tests that report something.
 *
 * @param {Labs} labs
 * @param {Subject} subject
 * @param {ResultsFile} file
 * @returns {Promise<Result>}
 */
export function measurePair(labs, { name, folder, fixed, parts, isRaft }, file) {
  const changes = changesBetween(fixed, folder);
  const ofFixed = [];
  const replayed = new Set();
  async function isNew(report) {
    for (const token of report.tokens) {
      if (isAmong(report, ofFixed) || replayed.has(token)) continue;
      replayed.add(token);
      ofFixed.push(...(await reportsOf(labs, fixed, ['replay', token])).reports);
    }
    return !isAmong(report, ofFixed);
  }
  return resultOf(file, { id: name, group: 'pairs', isRaft, changes }, async () => ({
    ...(await measureBug(labs, { folder, parts, changes }, isNew)),
    reports: ofFixed,
  }));
}

async function measureBug(labs, { folder, parts, changes }, isNew) {
  const { report, cpuS } = await findReport(labs, { folder, parts }, isNew);
  if (report === undefined) return { outcome: 'survived', cpuS };
  const screen = [];
  const [, , ...words] = report.replay.split(' ');
  for await (const line of new LabsProcess(labs, folder, ['explain', ...words]).lines()) {
    if (screen.push(line) === SCREEN_LINES) break;
  }
  const faulty = changes.flatMap((change) => faultyLines(change, readFileSync(join(folder, change.file), 'utf8')));
  return { outcome: 'reported', cpuS, report, screen, rank: rankOfQuote(screen, faulty) };
}

/** The result that the file has, or else a new one, which is added. */
async function resultOf(file, facts, measure) {
  const earlier = file.find(facts.id);
  if (earlier !== undefined) return earlier;
  const measured = await measure().catch((error) => {
    if (!(error instanceof NoVerdict)) throw error;
    // Only a mutant may be invalid.
    const outcome = error.outcome === 'invalid' && facts.group !== 'mutants' ? 'error' : error.outcome;
    return { outcome, cpuS: error.cpuS, reason: error.message };
  });
  const result = { ...facts, ...measured };
  // An error, such as a module that is not downloaded, is worth another try.
  if (result.outcome !== 'error') file.add(result);
  return result;
}
