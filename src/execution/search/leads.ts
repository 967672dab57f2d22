import type { LabTest } from '../../testkit/lab-test/lab-test.ts';
import type { RuleReport } from '../../testkit/lab-test/test-run.ts';
import { aimOf } from '../../testkit/search/counterexamples/aim-of.ts';
import { premisesAgainst } from '../../testkit/search/counterexamples/schedules.ts';

/** So many runs are aimed at a broken rule before the search goes on as usual. */
const PURSUITS_MAX = 12;
/** A premise that has held is aimed at once the others have had so many more turns. Some never hold for some code. */
const HEAD_START = 3;

/** The results of one part's search so far, and the seed that follows from it. */
export class Leads {
  readonly #premises: readonly string[];
  readonly #held = new Set<string>();
  readonly #turns = new Map<string, number>();
  /** The broken rules. `left` is the number of runs that are still to be aimed at one; 0 once it has done harm. */
  readonly #broken = new Map<string, { premises: string[]; left: number }>();
  /** The premises of the rules that have done harm. Runs that aim at them would end in a known failure. */
  readonly #spent = new Set<string>();
  /** Aim → the next seed that may have it. */
  readonly #seeds = new Map<string | undefined, number>();
  readonly #firstSeed: number;

  constructor(test: LabTest, firstSeed: number) {
    this.#premises = test.premises ?? [];
    this.#firstSeed = firstSeed;
  }

  /** The premises of the part that have held in some run, and the others. */
  get premises(): { held: string[]; unreached: string[] } {
    const having = (hasHeld: boolean) => this.#premises.filter((premise) => this.#held.has(premise) === hasHeld);
    return { held: having(true), unreached: having(false) };
  }

  learn({ premises, broken }: RuleReport, hasFailed: boolean): void {
    for (const premise of premises) this.#held.add(premise);
    if (broken === undefined) return;
    const against = premisesAgainst(broken.rule, broken.isOfEntries).filter((each) => this.#premises.includes(each));
    for (const premise of hasFailed ? against : []) this.#spent.add(premise);
    const left = hasFailed ? 0 : (this.#broken.get(broken.rule)?.left ?? PURSUITS_MAX);
    this.#broken.set(broken.rule, { premises: against, left });
  }

  /**
   * The least unused seed with the most urgent aim: a rule that has been broken without harm, or else a premise.
   *
   * @param isGuided false for a run with random faults alone, unless a rule has been broken.
   */
  nextSeed(isGuided: boolean): number {
    const open = [...this.#broken.values()].find(({ premises, left }) => left > 0 && premises.length > 0);
    if (open !== undefined) open.left--;
    const rankOf = (premise: string) => (this.#turns.get(premise) ?? 0) + (this.#held.has(premise) ? HEAD_START : 0);
    const fresh = isGuided ? this.#premises.filter((premise) => !this.#spent.has(premise)) : [];
    const [aim] = (open?.premises ?? fresh).toSorted((a, b) => rankOf(a) - rankOf(b));
    if (aim !== undefined) this.#turns.set(aim, (this.#turns.get(aim) ?? 0) + 1);
    let seed = this.#seeds.get(aim) ?? this.#firstSeed;
    while (aimOf(seed, this.#premises) !== aim) seed++;
    this.#seeds.set(aim, seed + 1);
    return seed;
  }
}
