import { listNames } from '../base/first-names.ts';
import { groupBy } from '../base/group-by.ts';
import { showNumber } from '../base/show-number.ts';
import { shownLine } from '../base/shown-text.ts';
import type { ExplainingLimit } from '../testkit/lab-test/root-cause.ts';
import type { Asides } from '../testkit/lab-test/test-run.ts';
import type { ReportDocument } from './document.ts';

const SKIPS = { test: 'the test has skipped itself', subtest: 'a subtest was skipped' } as const;

interface Explained {
  message: string;
  rootCause?: { leftOutAt?: ExplainingLimit } | undefined;
  replay?: string;
}

type Run = Asides & { failure?: Explained | null; courseFailure?: Explained; findings?: readonly Explained[] };

/** The asides of a run, one sentence each. */
export function asidesOf(run: Run): string[] {
  const { skip, realClock, lack, unlistedTests, noVerdict } = run;
  const asides = [
    skip && SKIPS[skip],
    noVerdict && `labs could not judge a run, so use \`go test\`: ${noVerdict}`,
    realClock && `the real clock decided the run, so it cannot be replayed: ${realClock}`,
    lack &&
      `the test used ${lack}, which the ${realClock ? 'sandbox' : 'WebAssembly machine'} lacks, so \`go test\` may give another result`,
    unlistedTests && `the package has tests that labs has not listed, and does not run: ${listNames(unlistedTests)}`,
  ].flatMap((sentence) => (sentence ? shownLine(sentence, 400) : []));
  const leftOut = leftOutIn(run);
  const limit = leftOut?.rootCause?.leftOutAt;
  return limit ? [...asides, leftOutNote(limit, leftOut.replay)] : asides;
}

/** The first failure or finding of a run whose explanation has met a limit. */
export function leftOutIn({ failure, courseFailure, findings = [] }: Run): Explained | undefined {
  return [failure ?? undefined, courseFailure, ...findings].find((each) => each?.rootCause?.leftOutAt);
}

/** @param replay empty or absent if the reader must not get the run's seed. */
export function leftOutNote(limit: ExplainingLimit, replay: string | undefined): string {
  const amount = 'memoryMb' in limit ? `${showNumber(limit.memoryMb)} MB of memory` : `${showNumber(limit.timeS)} s`;
  const remedy = replay ? `; to see it, run \`${shownLine(replay, 4_096)}\`` : '';
  return `the explanation was left out, because it met its limit of ${amount}${remedy}`;
}

/** Each aside of some runs once, behind the tests that have it. */
export function asideLines(runs: readonly (Run & { id: string })[], namesMax?: number): string[] {
  const all = runs.flatMap((run) => asidesOf(run).map((sentence) => ({ id: run.id, sentence })));
  return [...groupBy(all, ({ sentence }) => sentence)].map(
    ([sentence, own]) => `${listNames([...new Set(own.map(({ id }) => id))], namesMax)}: ${sentence}`,
  );
}

/** The lines of a whole report, which name every test. */
export function asidesIn({ parts }: ReportDocument): string[] {
  const runs = parts.flatMap(({ tests }) => tests);
  return asideLines(runs, runs.length);
}
