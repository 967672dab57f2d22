import { known } from '../../base/assert.ts';
import type { Rule } from '../../base/contract.ts';
import type { Random } from '../../sdk/lab.ts';
import { goingOn } from '../../testkit/lab-test/checks.ts';
import type { Evidence } from '../../testkit/lab-test/failure.ts';
import { type DeclaredLab, lineOfKey } from '../../testkit/lab-test/user-scenario.ts';
import { parseExactly } from '../exact-json.ts';
import { expectValue, jsonOf } from '../expect-value.ts';
import { Mistake } from '../mistake.ts';
import type { Driver } from '../play/driver.ts';
import { brokenBy, quoting } from '../play/verdicts.ts';
import type { Complaint, Returned, StateChanges } from '../protocol.ts';
import { checkedComplaint } from '../realms/load-script.ts';
import { CompleteValues } from './complete-values.ts';
import { type Definition, expectOperation } from './definition.ts';
import { expectForeseen, type MappedCall, mappedCall } from './model/mapped-call.ts';
import { OnlyAppends } from './model/only-appends.ts';
import type { Input, Outcome } from './model/step.ts';
import { ruleOf } from './record.ts';

/** A clerk that retries until it commits might never end. */
const SEQUENCE_MAX = 200;
const PAUSE_MAX_MS = 10_000;

/** Takes the result of its last operation, and gives the next one, a pause in ms, or undefined at its end. */
export type Sequence = (returned?: Returned, seen?: readonly Evidence[]) => Input | number | undefined;

/** A function of a lab's definition. */
interface LabFunction {
  keys: readonly string[];
  code: unknown;
  /** For an exception in it. */
  hint?: string;
}

/** Calls the functions of a lab's definition in its realm. If one of them has a mistake, the run ends without a verdict. */
export class LabCode {
  readonly values: CompleteValues;
  readonly #driver: Driver;
  readonly #outcomes = new Map<string, readonly Outcome[]>();
  readonly #mapped = new Map<string, MappedCall>();
  readonly #onlyAppends = new OnlyAppends();
  #sentStates: ReadonlyMap<string, readonly (Returned | null)[]> = new Map();

  constructor(driver: Driver) {
    this.#driver = driver;
    this.values = new CompleteValues(driver);
  }

  /** The checker tries the same step in many orders, and each question to the realm is costly. */
  outcomes(state: string, { method, args }: Input): readonly Outcome[] {
    const key = `${method} ${args} ${state}`;
    const outcomes = this.#outcomes.get(key) ?? this.#step(state, { method, args });
    this.#outcomes.set(key, outcomes);
    return outcomes;
  }

  draw(random: Random, fresh: string): Input | Sequence {
    return this.#read({ keys: ['model', 'draw'], code: this.#definition.model?.draw }, [random, fresh], (drawn) =>
      typeof drawn === 'function' ? this.#sequence(drawn) : this.#inputOf(drawn),
    );
  }

  /** @param result undefined for a pending call. */
  accesses(node: string, input: Input, result: string | undefined): MappedCall {
    const key = `${input.method} ${input.args} ${result}`;
    const mapped = this.#mapped.get(key) ?? this.#map(node, input, result);
    this.#mapped.set(key, mapped);
    return mapped;
  }

  isUnknown(returned: Returned, seen: () => readonly Evidence[]): boolean {
    const code = this.#driver.lab?.definition.model?.isUnknown;
    if (code === undefined) return false;
    const args = [this.#driver.fromStudent({ kind: 'result', returned }), returned.method];
    return this.#read({ keys: ['model', 'isUnknown'], code }, args, Boolean, this.#failing(seen()));
  }

  /** Runs the final check of a rule. If it fails, the run ends. */
  checkFinally(id: string, cluster: object, rule: Rule, seen: () => readonly Evidence[]): Promise<void> {
    return this.#driver.check(this.#definition.rules?.[id]?.finalCheck, cluster, {
      name: 'the final check',
      blame: (words) => brokenBy(rule, words, seen()),
    });
  }

  /** Runs the `work` of a part's faults. If it fails, the run ends. */
  work(part: string, cluster: object, seen: () => readonly Evidence[]): Promise<void> {
    return this.#driver.check(this.#definition.parts[part]?.faults?.work, cluster, {
      name: 'the test’s assertion',
      blame: (words) => brokenBy(ruleOf(this.#lab), words, seen()),
    });
  }

  /** Makes a check of ours, and places a mistake that it finds at this key of the lab. */
  blaming(keys: readonly string[], check: () => void): void {
    try {
      check();
    } catch (error) {
      if (!(error instanceof Mistake)) throw error;
      this.#driver.abort(error, lineOfKey(this.#driver.script, keys));
    }
  }

  /**
   * @param states by kind; null for a node that has none.
   * @param step the one that has changed a state.
   * @returns undefined if the invariant holds. Otherwise a function that ends the run, unless the broken rule is only a warning.
   */
  checkInvariant(
    id: string,
    states: ReadonlyMap<string, (Returned | null)[]>,
    step: Evidence,
  ): (() => void) | undefined {
    const driver = this.#driver;
    const changes: StateChanges = [...states].map(([kind, all]) => {
      const sent = this.#sentStates.get(kind);
      return [kind, ...all.map((state, at) => state === sent?.[at] || (state && stateOf(state)))];
    });
    this.#sentStates = states;
    const invariant = { keys: ['rules', id, 'invariant'], code: this.#definition.rules?.[id]?.invariant };
    const answer = driver.bridge.enter('judge', invariant.code, changes);
    if (Array.isArray(answer) && typeof answer[0] !== 'boolean') return undefined;
    const onFailure = ({ message, expected = '', actual = '', badValue }: Complaint): void =>
      goingOn(driver.world, () => {
        if (badValue) throw this.values.blame(badValue, [step]);
        const words = { message: quoting('an invariant', message), expected, actual };
        throw brokenBy(ruleOf(this.#lab, id), words, [step]);
      });
    const read = (result: unknown): never => {
      throw new Mistake(`the invariant of '${id}' returns ${result}`, 'check with assert.ok(), and return nothing');
    };
    return () => this.#interpret(invariant, answer, read, onFailure);
  }

  get #lab(): DeclaredLab {
    return known(this.#driver.lab?.declared, 'lab that has been loaded');
  }

  get #definition(): Definition {
    return known(this.#driver.lab?.definition, 'lab that has been loaded');
  }

  #step(state: string, input: Input): Outcome[] {
    const { method } = input;
    const { steps, mayWait, onlyAppends } = known(this.#definition.model, 'model');
    const where = `model.steps.${method}`;
    const outcomeOf = (step: unknown): Outcome => {
      expectValue(step instanceof Object && 'state' in step, `{ state, result } from ${where}`, step);
      const result = 'result' in step ? jsonOf(step.result, where) : undefined;
      const outcome = { state: jsonOf(step.state, where), result };
      if (onlyAppends) this.#onlyAppends.expectStep(state, input, outcome);
      return outcome;
    };
    const values = [this.#driver.json(state), ...this.#argumentsOf(input)];
    return this.#read({ keys: ['model', 'steps', method], code: steps?.[method] }, values, (step) => {
      const all = [step].flat();
      if (onlyAppends && all.length !== 1)
        throw new Mistake(`the model has onlyAppends, but ${where} has ${all.length} outcomes`, 'remove onlyAppends');
      if (all.length === 0 && !mayWait?.includes(method))
        throw new Mistake(`${where} has no outcome`, `if the operation waits then, add mayWait: ['${method}']`);
      return all.map(outcomeOf);
    });
  }

  #map(node: string, input: Input, result: string | undefined): MappedCall {
    const { method } = input;
    const where = `model.accesses.${method}`;
    const pending = result === undefined ? undefined : this.accesses(node, input, undefined);
    const given = result && this.#driver.fromStudent({ kind: 'result', returned: { node, ...input, result } });
    const read = (list: unknown): MappedCall => {
      const mapped = mappedCall(list, where);
      if (pending) expectForeseen(mapped, pending, where);
      return mapped;
    };
    const mapping = { keys: ['model', 'accesses', method], code: this.#definition.model?.accesses?.[method] };
    const args = [given, ...this.#argumentsOf(input)];
    if (pending) return this.#read(mapping, args, read, this.#failing([]));
    return this.#read({ ...mapping, hint: 'the result is undefined while a call is pending' }, args, read);
  }

  #sequence(next: unknown): Sequence {
    let length = 0;
    const read = (yielded: unknown): ReturnType<Sequence> => {
      const { value, done } = Object(yielded);
      if (done) return undefined;
      if (++length > SEQUENCE_MAX)
        throw new Mistake(`a sequence of draw has not ended after ${SEQUENCE_MAX} steps`, 'limit its retries');
      if (typeof value !== 'number') return this.#inputOf(value);
      expectValue(value >= 0 && value <= PAUSE_MAX_MS, `a pause of up to ${PAUSE_MAX_MS} ms`, value);
      return value;
    };
    return (returned, seen = []) => {
      const result = returned && this.#driver.fromStudent({ kind: 'result', returned });
      return this.#read({ keys: ['model', 'draw'], code: next }, [result], read, this.#failing(seen));
    };
  }

  #inputOf(operation: unknown): Input {
    expectOperation(operation, this.#definition);
    return inputOf(operation);
  }

  #argumentsOf({ args }: Input): object[] {
    return (parseExactly(args) as unknown[]).map((each) => this.#driver.json(JSON.stringify(each)));
  }

  /** Blames the student for a result that a function of the model cannot read, or that fails an assertion in it. */
  #failing(seen: readonly Evidence[]): (complaint: Complaint) => never {
    return ({ message, expected = '', actual = '', badValue }) => {
      if (badValue) throw this.values.blame(badValue, seen);
      throw brokenBy(ruleOf(this.#lab), { message: quoting('the test’s assertion', message), expected, actual }, seen);
    };
  }

  #read<Result>(
    called: LabFunction,
    args: unknown[],
    read: (value: unknown) => Result,
    onFailure?: (complaint: Complaint) => Result,
  ): Result {
    return this.#interpret(called, this.#evaluate(called, args), read, onFailure);
  }

  /** An array with the function's value, or else a complaint. */
  #evaluate({ code }: LabFunction, args: unknown[]): unknown {
    return this.#driver.bridge.enter('evaluate', code, ...args);
  }

  #interpret<Result>(
    { keys, hint }: LabFunction,
    answer: unknown,
    read: (value: unknown) => Result,
    onFailure?: (complaint: Complaint) => Result,
  ): Result {
    const driver = this.#driver;
    let line = lineOfKey(driver.script, keys) ?? driver.lab?.line;
    try {
      if (Array.isArray(answer)) return read(answer[0]);
      const complaint = checkedComplaint(answer as Complaint);
      line = complaint.line ?? line;
      if (onFailure && (complaint.expected !== undefined || (complaint.badValue && driver.script.isSolved)))
        return onFailure(complaint);
      throw new Mistake(complaint.message || 'it has ended', complaint.hint || hint);
    } catch (error) {
      return driver.abort(error, line);
    }
  }
}

function stateOf({ node, result }: Returned): [node: string, state: string] {
  return [node, result];
}

export function inputOf([method, ...args]: readonly [string, ...unknown[]]): Input {
  return { method, args: jsonOf(args, 'an operation') };
}
