import { showNumber } from '../base/show-number.ts';
import { joinToken } from '../runner/execution/token.ts';
import type { ReportDocument } from './document.ts';

/** A run with more RPCs than both of these takes long, and its work does not explain why. */
const RPCS_MAX = 50_000;
const RPCS_PER_COMMIT_MAX = 100;

/** A note on the passed run with the most RPCs, if its solution seems to ask without a pause; otherwise nothing. */
export function pollingNote({ parts }: ReportDocument): string[] {
  const [worst] = parts
    .flatMap(({ tests }) => tests)
    .filter(({ status, commits }) => status === 'passed' && commits > 0)
    .filter(({ rpcs, commits }) => rpcs > Math.max(RPCS_MAX, RPCS_PER_COMMIT_MAX * commits))
    .sort((a, b) => b.rpcs - a.rpcs);
  if (worst === undefined) return [];
  const { rpcs, commits } = worst;
  return [
    `note: ${joinToken(worst)} needed ${showNumber(rpcs)} RPCs for ${showNumber(commits)} commits.`,
    '      Your tests run faster if every loop that retries sleeps first.\n',
  ];
}
