import { diffOf } from '../../scripts/mutants.mjs';
import { median } from '../median.mjs';
import { isOmission } from './quotes.mjs';

/** @typedef {import('./measure.mjs').Result} Result */

/**
 * The line of a result. A bug that was not reported has its diff, from the correct code to the wrong one, since only a
 * reader can tell whether it is harmless.
 *
 * @param {Result} result
 */
export function formatResult(result) {
  const { id, outcome, cpuS, changes } = result;
  const head = `${outcome.padEnd(9)} ${id}, ${cpuS.toFixed(1)} s${detailsOf(result)}`;
  if (outcome !== 'survived' && outcome !== 'cut off') return [head];
  return [head, ...changes.flatMap((change) => [`    ${change.file}:${change.line}`, ...diffOf(change)])];
}

function detailsOf({ outcome, report, reports, rank, reason }) {
  switch (outcome) {
    case 'reported':
      return `: ${report.kind} in ${report.tokens[0]} (${report.property}); ${rank ? `quote ${rank}` : 'not quoted'}`;
    case 'unchanged':
      return `: ${[...new Set(reports.map(({ kind, property }) => `${kind} (${property})`))].join(', ') || 'no reports'}`;
    case 'error':
      return `: ${reason}`;
    default:
      return '';
  }
}

/**
 * The counts of mutants and of pairs.
 *
 * @param {Result[]} results
 */
export function formatTotals(results) {
  return ['mutants', 'pairs'].flatMap((group) => {
    const all = results.filter((result) => result.group === group && result.outcome !== 'invalid');
    const shares = {
      'in Raft': all.filter(({ isRaft }) => isRaft),
      'in other labs': all.filter(({ isRaft }) => !isRaft),
      'that only omit code': all.filter(({ changes }) => changes.every(isOmission)),
    };
    const rows = Object.entries(shares).filter(([, some]) => some.length > 0 && some.length < all.length);
    return all.length === 0
      ? []
      : [`${group}: ${countsOf(all)}`, ...rows.map(([name, some]) => `  ${name}: ${countsOf(some)}`)];
  });
}

function countsOf(results) {
  const having = (wanted) => results.filter(({ outcome }) => outcome === wanted);
  const reported = having('reported');
  const errors = having('error').length;
  const found = `${reported.length} of ${results.length} reported, ${having('survived').length} survived, ${having('cut off').length} cut off${errors > 0 ? `, ${errors} with an error` : ''}`;
  if (reported.length === 0) return found;
  const medianS = median(reported.map(({ cpuS }) => cpuS));
  const quoted = reported.filter(({ rank }) => rank !== undefined);
  const first = quoted.filter(({ rank }) => rank === 1);
  return `${found}; median ${medianS.toFixed(1)} s; ${quoted.length} quoted, ${first.length} first`;
}
