import { known } from '../../base/assert.ts';
import type { Rule } from '../../contract/contract.ts';
import type { Random } from '../../sdk/lab.ts';
import { goingOn } from '../../testkit/lab-test/checks.ts';
import type { Evidence } from '../../testkit/lab-test/failure.ts';
import { lineOfKey } from '../../testkit/lab-test/user-scenario.ts';
import { expectValue, jsonOf } from '../expect-value.ts';
import { Mistake } from '../mistake.ts';
import type { Driver } from '../play/driver.ts';
import { absentValue, brokenBy, quoting } from '../play/verdicts.ts';
import type { Complaint, Returned } from '../protocol.ts';
import { checkedComplaint } from '../realms/load-script.ts';
import { type Definition, expectOperation } from './definition.ts';
import { OnlyAppends } from './model/only-appends.ts';

/** A call of a node's method. Its list of arguments is JSON. */
export interface Input {
  method: string;
  args: string;
}

/** The state after an operation and the operation's result, as JSON. Any result will do if there is none. */
export interface Outcome {
  state: string;
  result: string | undefined;
}

export interface Invariant {
  id: string;
  rule: Rule;
  /** The rule that a state breaks if the invariant cannot read it. */
  valuesRule: Rule;
}

/** A function of a lab's definition. */
interface LabFunction {
  keys: readonly string[];
  code: unknown;
}

/** Calls the functions of a lab's definition in its realm. If one of them has a mistake, the run ends without a verdict. */
export class LabCode {
  readonly #driver: Driver;
  readonly #outcomes = new Map<string, Outcome>();
  readonly #onlyAppends = new OnlyAppends();

  constructor(driver: Driver) {
    this.#driver = driver;
  }

  /** The checker tries the same step in many orders, and each question to the realm is costly. */
  step(state: string, { method, args }: Input): Outcome {
    const key = `${method} ${args} ${state}`;
    const outcome = this.#outcomes.get(key) ?? this.#step(state, { method, args });
    this.#outcomes.set(key, outcome);
    return outcome;
  }

  draw(random: Random, fresh: string): Input {
    return this.#read({ keys: ['model', 'draw'], code: this.#definition.model?.draw }, [random, fresh], (operation) => {
      expectOperation(operation, this.#definition);
      return inputOf(operation);
    });
  }

  /**
   * @param states by kind; null for a node that has none.
   * @param step the one that has changed a state.
   * @throws PropertyViolated unless the broken rule is only a warning.
   */
  checkInvariant(
    { id, rule, valuesRule }: Invariant,
    states: ReadonlyMap<string, (Returned | null)[]>,
    step: Evidence,
  ): void {
    const driver = this.#driver;
    const lists = [...states].map(([kind, all]) => [kind, driver.fromStudent({ kind: 'states', all })]);
    const given = driver.strict('the argument of an invariant', Object.fromEntries(lists));
    const onFailure = ({ message, expected = '', actual = '', absent }: Complaint): void =>
      goingOn(driver.world, () => {
        if (absent) throw absentValue(valuesRule, absent, [step]);
        const words = { message: quoting('an invariant', message), expected, actual };
        throw brokenBy(rule, words, [step]);
      });
    const read = (result: unknown): void => {
      if (typeof result === 'boolean')
        throw new Mistake(`the invariant of '${id}' returns ${result}`, 'check with assert.ok(), and return nothing');
    };
    this.#read(
      { keys: ['rules', id, 'invariant'], code: this.#definition.rules?.[id]?.invariant },
      [given],
      read,
      onFailure,
    );
  }

  get #definition(): Definition {
    return known(this.#driver.lab?.definition, 'lab that has been loaded');
  }

  #step(state: string, { method, args }: Input): Outcome {
    const texts = [state, ...(JSON.parse(args) as unknown[]).map((each) => JSON.stringify(each))];
    const values = texts.map((text) => this.#driver.json(text));
    return this.#read(
      { keys: ['model', 'steps', method], code: this.#definition.model?.steps[method] },
      values,
      (step) => {
        const where = `model.steps.${method}`;
        expectValue(step instanceof Object && 'state' in step, `{ state, result } from ${where}`, step);
        const result = 'result' in step ? jsonOf(step.result, where) : undefined;
        const outcome = { state: jsonOf(step.state, where), result };
        if (this.#definition.model?.onlyAppends) this.#onlyAppends.expectStep(state, { method, args }, outcome);
        return outcome;
      },
    );
  }

  #read<Result>(
    { keys, code }: LabFunction,
    args: unknown[],
    read: (value: unknown) => Result,
    onFailure?: (complaint: Complaint) => Result,
  ): Result {
    const driver = this.#driver;
    let line = lineOfKey(driver.script, keys) ?? driver.lab?.line;
    try {
      const answer = driver.bridge.enter('evaluate', code, ...args);
      if (Array.isArray(answer)) return read(answer[0]);
      const complaint = checkedComplaint(answer as Complaint);
      line = complaint.line ?? line;
      if (onFailure && (complaint.expected !== undefined || (complaint.absent && driver.script.isSolved)))
        return onFailure(complaint);
      throw new Mistake(complaint.message || 'it has ended', complaint.hint);
    } catch (error) {
      return driver.abort(error, line);
    }
  }
}

export function inputOf([method, ...args]: readonly [string, ...unknown[]]): Input {
  return { method, args: JSON.stringify(args) };
}
