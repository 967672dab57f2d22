import { isDeepStrictEqual } from 'node:util';
import * as z from 'zod';
import type { Cause } from '../report/causes.ts';
import type { ReportDocument, TestReport } from '../report/document.ts';
import { judge } from '../report/judgement.ts';
import { outcomesOf } from '../report/test-outcome.ts';
import { joinToken } from '../runner/execution/token.ts';
import { digestOf, readCachedJson, writeCached } from '../runner/submission/cache.ts';
import { FINDING_REASONS } from '../testkit/lab-test/finding.ts';
import { MACHINES } from '../testkit/lab-test/original.ts';
import { SUITES } from '../testkit/lab-test/policy.ts';
import type { CodeOptions } from './plan/options.ts';

const lastRunSchema = z.object({
  command: z.enum(['test', 'ui']).default('test'),
  /** Those of the command that decide a verdict. */
  options: z.object({
    course: z.string().exactOptional(),
    handout: z.string().exactOptional(),
    studentFiles: z.array(z.string()).exactOptional(),
    machine: z.enum(MACHINES).exactOptional(),
    suite: z.enum(SUITES).exactOptional(),
    strict: z.boolean().exactOptional(),
    race: z.boolean().exactOptional(),
    with: z.array(z.string()).exactOptional(),
  }),
  /** In the order of their numbers. A warning has the key of its finding, and its reason. */
  causes: z.array(
    z.object({
      token: z.string(),
      finding: z.string().optional(),
      reason: z.enum(FINDING_REASONS).optional(),
      suite: z.literal('course').optional(),
      /** Present if the token does not repeat the run. */
      realClock: z.object({ test: z.string(), reason: z.string() }).optional(),
    }),
  ),
  /** The first test that did not run because its lab is not begun. */
  notBegun: z.string().optional(),
  /** Test id → its first failing run, or null if it has passed. Earlier commands with the same options count, too. */
  tests: z.record(z.string(), z.object({ token: z.string(), seed: z.number() }).nullable()),
});

/** The outcome of the last `labs test` or `labs ui` for a folder. It is kept in the cache, never in the folder. */
export type LastRun = z.infer<typeof lastRunSchema>;

/** The names of the tests whose verdict differs from their last one. */
export interface Changes {
  fixed: string[];
  broken: string[];
}

export function readLastRun(folder: string): LastRun | undefined {
  return lastRunSchema.safeParse(readCachedJson(nameFor(folder))).data;
}

/** Stores a report as the last one of a folder, and returns how it differs from the one before. */
export function noteLastRun(
  folder: string,
  document: ReportDocument,
  found: readonly Cause[],
  given: CodeOptions,
  command: LastRun['command'] = 'test',
): Changes {
  const options = lastRunSchema.shape.options.parse(JSON.parse(JSON.stringify(given)));
  const last = readLastRun(folder);
  const tests = new Map(
    Object.entries(JSON.stringify(last?.options) === JSON.stringify(options) ? (last?.tests ?? {}) : {}),
  );
  const runs = document.parts.flatMap((part) => part.tests);
  const earlier = new Map(tests);
  for (const { id, verdict, shown } of outcomesOf(document)) {
    const before = tests.get(id);
    // A test is not fixed by leaving out the run that failed.
    const isRetried =
      !before || runs.some((run) => run.id === id && run.seed === before.seed && run.status === 'passed');
    if (verdict === 'failed') tests.set(id, { token: joinToken(shown), seed: shown.seed });
    else if (verdict === 'passed' && isRetried) tests.set(id, null);
  }
  const changes: Changes = { fixed: [], broken: [] };
  for (const { id, name, verdict } of judge(document).tests) {
    if (verdict === 'passed' && earlier.get(id) && !tests.get(id)) changes.fixed.push(name);
    if (earlier.get(id) === null && tests.get(id)) changes.broken.push(name);
  }
  const causes = found.map(({ run, severity, failure }) => ({
    token: joinToken(run),
    ...(run.realClock && { realClock: { test: run.id, reason: run.realClock } }),
    // Only a run without the stricter checks gets as far as this failure.
    ...(failure === run.courseFailure && !isSameHang(run) && { suite: 'course' }),
    ...(severity === 'warning' && { finding: failure.key, reason: failure.reason }),
  }));
  const notBegun = runs.find(({ skipReason }) => skipReason === 'not-begun')?.id;
  writeCached(
    nameFor(folder),
    JSON.stringify({ command, options, causes, notBegun, tests: Object.fromEntries(tests) }),
  );
  return changes;
}

/** The course's tester may only have waited longer for the same hang. The record is then that of the shorter run. */
function isSameHang({ failure, courseFailure }: TestReport): boolean {
  const [own, longer] = [failure, courseFailure].map((each) => each?.rootCause?.table ?? each?.rootCause?.stall);
  return own !== undefined && isDeepStrictEqual(own, longer);
}

/** Stores the reports of `labs ui`, but only one with other failures: an idle page must not replace a later `labs test`. */
export function lastRunKeeper(
  folder: string,
  given: CodeOptions,
): (document: ReportDocument, found: readonly Cause[]) => void {
  let stored: string | undefined;
  return (document, found) => {
    const failed = outcomesOf(document).flatMap(({ verdict, shown }) => (verdict === 'failed' ? shown : []));
    const tokens = [...found.map(({ run }) => run), ...failed].map((run) => joinToken(run)).join();
    if (tokens !== stored) noteLastRun(folder, document, found, given, 'ui');
    stored = tokens;
  };
}

function nameFor(folder: string): string {
  return `last-run-${digestOf(folder)}`;
}
