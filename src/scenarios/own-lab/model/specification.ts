import { levelCalled } from '../../../checker/registry.ts';
import type { DeclaredLab } from '../../../testkit/lab-test/user-scenario.ts';
import type { LabCode } from '../lab-code.ts';
import { ruleOf } from '../record.ts';
import { levelsOf } from '../specified-rules.ts';
import { expectLevel } from './expect-level.ts';
import { expectModel } from './expect-model.ts';
import { type Call, HistoryChecker } from './history-checker.ts';
import { transactionsOf } from './transactions.ts';

/** What a lab's model demands of the clerks' results: linearizability under its steps, its levels, or neither. */
export class Specification {
  /** Present if the model has steps. */
  readonly checker: HistoryChecker | undefined;
  readonly #lab: DeclaredLab;
  readonly #code: LabCode;

  constructor(lab: DeclaredLab, code: LabCode) {
    this.#lab = lab;
    this.#code = code;
    this.checker = lab.model?.steps ? new HistoryChecker(lab, code) : undefined;
  }

  /** @throws PropertyViolated, or Inconclusive if a checker cannot tell. */
  expect(calls: readonly Call[], likelyOrder: readonly number[]): void {
    const lab = this.#lab;
    if (this.checker) expectModel(calls, lab, this.checker, likelyOrder);
    const levels = levelsOf(lab);
    const transactions = levels.length > 0 ? transactionsOf(calls, this.#code) : [];
    for (const id of levels)
      this.#code.blaming(['model', 'level'], () => expectLevel(transactions, levelCalled(id), ruleOf(lab, id)));
  }
}
