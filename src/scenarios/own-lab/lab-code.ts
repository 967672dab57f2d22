import { known } from '../../base/assert.ts';
import type { Rule } from '../../contract/contract.ts';
import type { Random } from '../../sdk/lab.ts';
import { goingOn } from '../../testkit/lab-test/checks.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';
import { expectValue, jsonOf } from '../expect-value.ts';
import { Mistake } from '../mistake.ts';
import type { Driver } from '../play/driver.ts';
import { quoting } from '../play/verdicts.ts';
import type { Complaint } from '../protocol.ts';
import { checkedComplaint } from '../realms/load-script.ts';
import { type Definition, expectOperation } from './definition.ts';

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

/** Calls the functions of a lab's definition in its realm. If one of them has a mistake, the run ends without a verdict. */
export class LabCode {
  readonly #driver: Driver;
  readonly #outcomes = new Map<string, Outcome>();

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
    return this.#read(this.#definition.model?.draw, [random, fresh], (operation) => {
      expectOperation(operation, this.#definition);
      return inputOf(operation);
    });
  }

  /** @param states the JSON of each node's state, by kind. @throws PropertyViolated unless the rule is only a warning. */
  checkInvariant(id: string, rule: Rule, states: ReadonlyMap<string, readonly (string | undefined)[]>): void {
    const driver = this.#driver;
    const lists = [...states].map(([kind, all]) => [kind, all.map((text) => text && driver.json(text))]);
    const given = driver.strict('the argument of an invariant', Object.fromEntries(lists));
    const onFailure = ({ message, expected = '', actual = '' }: Complaint): void =>
      goingOn(driver.world, () => {
        const words = { message: quoting('an invariant', message), expected, actual };
        throw new PropertyViolated(rule, { kind: 'assertion', ...words, cause: 'assertion' });
      });
    const read = (result: unknown): void => {
      if (typeof result === 'boolean')
        throw new Mistake(`the invariant of '${id}' returns ${result}`, 'check with assert.ok(), and return nothing');
    };
    this.#read(this.#definition.rules?.[id]?.invariant, [given], read, onFailure);
  }

  get #definition(): Definition {
    return known(this.#driver.lab?.definition, 'lab that has been loaded');
  }

  #step(state: string, { method, args }: Input): Outcome {
    const texts = [state, ...(JSON.parse(args) as unknown[]).map((each) => JSON.stringify(each))];
    const values = texts.map((text) => this.#driver.json(text));
    return this.#read(this.#definition.model?.steps[method], values, (step) => {
      const where = `model.steps.${method}`;
      expectValue(step instanceof Object && 'state' in step, `{ state, result } from ${where}`, step);
      return { state: jsonOf(step.state, where), result: 'result' in step ? jsonOf(step.result, where) : undefined };
    });
  }

  #read<Result>(
    code: unknown,
    args: unknown[],
    read: (value: unknown) => Result,
    onFailure?: (complaint: Complaint) => Result,
  ): Result {
    const driver = this.#driver;
    let line = driver.lab?.line;
    try {
      const answer = driver.bridge.enter('evaluate', code, ...args);
      if (Array.isArray(answer)) return read(answer[0]);
      const complaint = checkedComplaint(answer as Complaint);
      line = complaint.line ?? line;
      if (onFailure && complaint.expected !== undefined) return onFailure(complaint);
      throw new Mistake(complaint.message || 'it has ended', complaint.hint);
    } catch (error) {
      return driver.abort(error, line);
    }
  }
}

export function inputOf([method, ...args]: readonly [string, ...unknown[]]): Input {
  return { method, args: JSON.stringify(args) };
}
