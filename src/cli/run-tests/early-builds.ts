import { groupBy } from '../../base/group-by.ts';
import type { PlannedRun } from '../../execution/plan.ts';
import { roundsOf } from '../../execution/run-budget.ts';
import type { FinishedRun } from '../../execution/run-plan.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import { isSearch, partOf } from '../../testkit/lab-test/lab-test.ts';

/**
 * Builds the handout's own tests during the further runs and the search of their part. A build begins once every test of the part
 * has passed its first run, because most failing code has failed by then, and never needs the build.
 */
export class EarlyBuilds<Built> {
  readonly builds = new Map<LabEntry, Promise<Built>>();
  /** Part → its first runs that have not ended. A part with a failure is absent. */
  readonly #awaited: Map<string, Set<PlannedRun>>;
  readonly #following: readonly PlannedRun[];
  readonly #build: (following: readonly PlannedRun[]) => Promise<Built>;

  constructor(
    ports: readonly PlannedRun[],
    following: readonly PlannedRun[],
    build: (following: readonly PlannedRun[]) => Promise<Built>,
  ) {
    const rounds = roundsOf(ports);
    const firsts = ports.filter((each) => rounds.get(each) === 0 && !isSearch(each.test));
    const parts = [...groupBy(firsts, ({ test }) => partOf(test.id))];
    this.#awaited = new Map(parts.map(([part, own]) => [part, new Set(own)]));
    this.#following = following;
    this.#build = build;
  }

  note({ plannedRun, run }: FinishedRun): void {
    const part = partOf(plannedRun.test.id);
    if (run.failure !== null) this.#awaited.delete(part);
    const awaited = this.#awaited.get(part);
    if (!awaited?.delete(plannedRun) || awaited.size > 0) return;
    for (const [entry, own] of groupBy(this.#following, ({ test }) => test.entry)) {
      if (this.builds.has(entry) || !own.some(({ test }) => partOf(test.id) === part)) continue;
      const built = this.#build(own);
      // The runs that await the build report its error.
      built.catch(() => {});
      this.builds.set(entry, built);
    }
  }
}
