import * as z from 'zod';
import { LabsError, orError } from '../../base/errors.ts';
import { groupsOf } from '../../base/group-by.ts';
import type { Course } from '../../labs/courses/course.ts';
import { isSearch } from '../../testkit/lab-test/lab-test.ts';
import { digestOf, readCachedJson, writeCached } from '../submission/cache.ts';
import { type FinishedRun, isFailure, type PlannedRun } from '../verdict/run-result.ts';
import { parseToken, tokenOf } from './token.ts';

const historySchema = z.record(
  z.string(),
  z.object({
    /** Of the last run that passed (`work.ts`). */
    work: z.number().optional(),
    /** The commands in which the test has failed. Each counts less than the next one. */
    failures: z.number(),
    /** The token of its first failure in the last command. */
    failed: z.string().optional(),
    /** Of a search: the tokens of its finds that still failed when they were last run. */
    found: z.array(z.string()).optional(),
    /** The last command, and the finds that it knew at its start. */
    last: z.object({ command: z.string(), found: z.array(z.string()) }).optional(),
  }),
);

/** At most this many finds of a search are kept. They take the places of other runs. */
const FOUND_MAX = 3;
/** The weight of a failure after one more command. */
const FADING = 0.9;
/** Booting the servers of a run takes about as long as this many events. */
const BOOT_WORK = 300;

/** The recent results of the tests in one folder. They decide the order of runs, and which finds are tried again. */
export class RunHistory {
  readonly #name: string | undefined;
  readonly #command: string;
  readonly #tests: Map<string, z.infer<typeof historySchema>[string]>;

  /**
   * @param folder undefined for a history that is empty, and is not stored.
   * @param command identifies the code and the plan.
   */
  constructor(folder: string | undefined, command: string = '') {
    this.#command = command;
    this.#name = folder && `history-${digestOf(folder)}`;
    this.#tests = new Map(Object.entries(historySchema.safeParse(this.#name && readCachedJson(this.#name)).data ?? {}));
  }

  /** Tells whether a run was its test's first failure in the last command. */
  hasFailed(plannedRun: PlannedRun): boolean {
    const failed = this.#tests.get(plannedRun.test.id)?.failed;
    return failed !== undefined && failed === tokenOf(plannedRun);
  }

  /** This is least for a short test that often fails. */
  workPerFailure({ test }: PlannedRun): number {
    const { work = 0, failures = 0 } = this.#tests.get(test.id) ?? {};
    return (work + BOOT_WORK) / (1 + failures);
  }

  /** Place in a search → the earlier find that is run there. These are the last places, so the other runs stay the same. */
  remembered(plannedRuns: readonly PlannedRun[], course: Course): Map<PlannedRun, PlannedRun> {
    const searches = groupsOf(
      plannedRuns.filter(({ steered }) => steered !== undefined),
      ({ test }) => test.id,
    );
    return new Map(
      searches.flatMap(([{ test }, ...places]) => {
        const finds = this.#findsOf(test.id).flatMap((token) => readToken(course, token) ?? []);
        return finds.flatMap((find, at): [PlannedRun, PlannedRun][] => {
          const place = places.at(-1 - at);
          return place === undefined || find.test.id !== test.id ? [] : [[place, { ...find, test }]];
        });
      }),
    );
  }

  /** Stores a failing run of a search, for the next `labs test`. */
  remember(plannedRun: PlannedRun): void {
    const { id } = plannedRun.test;
    const entry = this.#tests.get(id) ?? { failures: 0 };
    this.#tests.set(id, {
      ...entry,
      last: undefined,
      found: [...new Set([tokenOf(plannedRun), ...(entry.found ?? [])])].slice(0, FOUND_MAX),
    });
    this.#store();
  }

  /** Stores the results of a plan, which are in its order. */
  note(results: readonly FinishedRun[]): void {
    const before = new Map(this.#tests);
    const failing = new Set<string>();
    for (const [place, { plannedRun, run, work }] of results.entries()) {
      const { id } = plannedRun.test;
      if (run.status === 'skipped' || failing.has(id) || isSearch(plannedRun.test)) continue;
      const { failures = 0, work: earlier } = before.get(id) ?? {};
      const isFirst = results[place - 1]?.plannedRun.test !== plannedRun.test;
      if (isFailure(run)) {
        failing.add(id);
        // A report may show a shrunk run, which does not stand for its test.
        const { omittedFaults: _, ...variation } = plannedRun.variation ?? {};
        const failed = tokenOf({ ...plannedRun, variation });
        this.#tests.set(id, { work: earlier ?? work, failures: failures * FADING + 1, failed });
      } else if (isFirst) this.#tests.set(id, { work, failures: failures * FADING });
    }
    const searched = results.filter(({ plannedRun, run }) => isSearch(plannedRun.test) && run.status !== 'skipped');
    for (const own of groupsOf(searched, ({ plannedRun }) => plannedRun.test.id)) {
      const { id } = own[0].plannedRun.test;
      const tokensOf = (some: readonly FinishedRun[]) => some.map(({ plannedRun }) => tokenOf(plannedRun));
      const passed = tokensOf(own.filter(({ run }) => !isFailure(run)));
      const kept = (before.get(id)?.found ?? []).filter((token) => !passed.includes(token));
      const found = [...new Set([...tokensOf(own.filter(({ isFind }) => isFind)), ...kept])].slice(0, FOUND_MAX);
      this.#tests.set(id, { failures: 0, found, last: { command: this.#command, found: this.#findsOf(id) } });
    }
    this.#store();
  }

  /** A repeated command makes its own finds again. In other places they would change its report. */
  #findsOf(id: string): string[] {
    const { found = [], last } = this.#tests.get(id) ?? {};
    return this.#command !== '' && last?.command === this.#command ? last.found : found;
  }

  #store(): void {
    if (this.#name !== undefined) writeCached(this.#name, JSON.stringify(Object.fromEntries(this.#tests)));
  }
}

/** Undefined for a token of another course, or of another edition of the tests. */
function readToken(course: Course, token: string): PlannedRun | undefined {
  const read = orError(() => parseToken(course, token));
  return read instanceof LabsError || read.otherEdition !== undefined ? undefined : read;
}
