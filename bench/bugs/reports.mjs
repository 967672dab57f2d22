// Decides what counts as the report of a bug.
import { joinToken } from '../../src/runner/execution/token.ts';
import { placesIn } from '../../src/runner/submission/stack-map.ts';
import { VERDICTS } from '../../src/runner/verdict/points.ts';

/**
 * A failure or a finding of one run.
 *
 * @typedef {object} Report
 * @property {string} kind `failure`, or the reason of a finding, such as `data race` or `advice`.
 * @property {string} test
 * @property {string} property
 * @property {string} cause the key of a finding, or the function that has crashed; empty for other failures.
 * @property {string} message
 * @property {string} replay the command that shows it again.
 * @property {string[]} tokens its run, and those of the next seeds.
 */

/** A fix may shift the schedule, so that another bug no longer shows with the same seed. */
const NEXT_SEEDS = [1, 2, 3, 4];

/**
 * The reports in a document of the JSON reporter, failures first. A run without a verdict reports nothing. Nor does a
 * suspicion, which says itself that it may be no bug.
 *
 * @returns {Report[]}
 */
export function reportsIn(document) {
  const runs = document.parts.flatMap(({ tests }) => tests);
  const failures = runs
    .filter(({ status, failure }) => failure !== null && VERDICTS[status] === 'failed')
    .map((run) => reportOf(run, run.failure, { kind: 'failure', cause: crashSiteOf(run.failure) }));
  const findings = runs.flatMap((run) =>
    (run.findings ?? [])
      .filter(({ reason }) => reason !== 'suspicion')
      .map((finding) => reportOf(run, finding, { kind: finding.reason, cause: finding.key })),
  );
  return [...failures, ...findings];
}

/**
 * Tells whether the code without the bug has a report, too. A failure is the same if it is in the same test. A finding is
 * the same in any test, and is no news where the other code even fails.
 *
 * @param {Report} report
 * @param {Report[]} others
 */
export function isAmong(report, others) {
  return others.some((other) => {
    if (other.property !== report.property) return false;
    const isSameCause = other.kind === report.kind && other.cause === report.cause;
    if (report.kind === 'failure') return isSameCause && other.test === report.test;
    return isSameCause || (other.kind === 'failure' && other.test === report.test);
  });
}

/** The token in the line that `labs test` prints as soon as a test has not passed. The JSON report comes only at the end. */
export function failedTokenIn(line) {
  return /^ +[A-Z]+ .* labs replay (\S+)/.exec(line)?.[1];
}

function reportOf({ id, seed, edition, strategy }, { property, message, replay }, { kind, cause }) {
  // The faults that shrinking has omitted are those of one seed.
  const order = strategy?.replace(/~?without.*/, '') || undefined;
  const tokens = [
    joinToken({ id, seed, edition, strategy }),
    ...NEXT_SEEDS.map((more) => joinToken({ id, seed: seed + more, edition, strategy: order })),
  ];
  return { kind, test: id, property, cause, message, replay, tokens };
}

/** The innermost frame without its line, which a change above it moves. */
function crashSiteOf({ kind, stack }) {
  const frame = kind === 'crash' ? stack.find((each) => placesIn(each).length > 0) : undefined;
  return frame?.replaceAll(/:\d+/g, '').trim() ?? '';
}
