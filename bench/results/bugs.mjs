import { join } from 'node:path';
import { formatResult } from '../bugs/format-results.mjs';
import { measurePair } from '../bugs/measure.mjs';
import { ResultsFile } from '../bugs/results-file.mjs';
import { median } from '../median.mjs';
import { hashOfBuild } from '../ports/hash-of.mjs';
import { seconds, share, sourceLink, table } from './page.mjs';

/** @typedef {import('../bugs/measure.mjs').Result} Result */

/** @type {import('../results.mjs').Group} */
export async function bugs({ pairs }, labs, results) {
  const file = new ResultsFile(join(results, `bugs-${hashOfBuild(labs.clone)}-${labs.cpuLimitS}.jsonl`), labs.clone);
  const [measured, rows] = [[], []];
  for (const subject of pairs.subjects) {
    const result = await measurePair(labs, subject, file);
    console.log(formatResult(result)[0]);
    measured.push(result);
    rows.push([sourceLink(subject), subject.parts.join(', '), result.changes.length, outcomeOf(result)]);
  }
  return [
    table(['figure', 'value'], bugFigures(measured, labs.cpuLimitS)),
    pairs.description,
    table(['fix', 'part', 'places changed', 'outcome'], rows),
  ];
}

/** A bug without a verdict stays in the total. @param {Result[]} results @param {number} cpuLimitS */
export function bugFigures(results, cpuLimitS) {
  const isReported = ({ outcome }) => outcome === 'reported';
  const reported = results.filter(isReported);
  const timesS = reported.map(({ cpuS }) => cpuS);
  return [
    ['Bugs that `labs test` reports', share(results, isReported)],
    [
      `Bugs whose run was cut off after ${cpuLimitS} s of CPU time`,
      share(results, ({ outcome }) => outcome === 'cut off'),
    ],
    ['Reported bugs for which `labs explain` shows a faulty line', share(reported, ({ rank }) => rank)],
    ['Reported bugs for which the first line shown is faulty', share(reported, ({ rank }) => rank === 1)],
    ['Median CPU time until the report', timesS.length > 0 ? seconds(median(timesS)) : 'none'],
  ];
}

/** @param {Result} result */
function outcomeOf({ outcome, report, rank }) {
  if (outcome !== 'reported') return { survived: 'missed', 'cut off': 'cut off', error: 'no verdict' }[outcome];
  return `${report.kind === 'failure' ? 'error' : 'warning'}${rank ? ', line shown' : ''}`;
}
