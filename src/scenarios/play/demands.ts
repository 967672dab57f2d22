import type { World } from '../../harness/world.ts';
import { goingOn } from '../../testkit/lab-test/checks.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';
import type { Inconclusive } from '../../testkit/lab-test/inconclusive.ts';

/**
 * The end of a run that has left a demand unchecked: a failure if the student's code is the cause, and else no verdict. Undefined if
 * the demand has turned out not to apply.
 */
export type Gap = () => PropertyViolated | Inconclusive | undefined;

/** Counts what each check of a run has observed. A check that saw nothing has not passed. */
export class Demands {
  readonly #world: World;
  readonly #counts = new Map<string, number>();
  readonly #due = new Map<string, { least: number; gap: Gap }>();

  constructor(world: World) {
    this.#world = world;
  }

  observe(key: string): void {
    this.#counts.set(key, this.#countOf(key) + 1);
  }

  /** The run passes only if it has observed this at some time. */
  demand(key: string, gap: Gap): void {
    this.#due.set(key, { least: this.#due.get(key)?.least ?? 1, gap });
  }

  /** The run passes only if it observes this from now on. */
  demandAgain(key: string, gap: Gap): void {
    this.#due.set(key, { least: this.#countOf(key) + 1, gap });
  }

  isOpen(key: string): boolean {
    return this.#countOf(key) < (this.#due.get(key)?.least ?? 0);
  }

  /** @param only the key of one demand; absent: all. @throws PropertyViolated unless its rule is only a warning, or else Inconclusive. */
  expectObserved(only?: string): void {
    const gaps = [...this.#due].flatMap(([key, { gap }]) =>
      key === (only ?? key) && this.isOpen(key) ? (gap() ?? []) : [],
    );
    for (const gap of gaps.filter((each) => each instanceof PropertyViolated))
      goingOn(this.#world, () => {
        throw gap;
      });
    const undecided = gaps.find((each) => !(each instanceof PropertyViolated));
    if (undecided) throw undecided;
  }

  #countOf(key: string): number {
    return this.#counts.get(key) ?? 0;
  }
}
