import { known } from '../../base/assert.ts';
import { type Evidence, PropertyViolated } from '../../testkit/lab-test/failure.ts';
import { cut } from '../../testkit/lab-test/observations/queries.ts';
import type { DeclaredLab, FieldKinds, ValueKind } from '../../testkit/lab-test/user-scenario.ts';
import { Mistake } from '../mistake.ts';
import type { Driver } from '../play/driver.ts';
import { type BadValue, type FieldRead, isAbsent, sourceOfValue } from '../protocol.ts';
import { BROKEN } from '../realms/bridge.ts';
import { checkedValue } from '../realms/load-script.ts';
import { ruleOf } from './record.ts';

/** The rule that a result or a state has what the lab reads. A check that reads a misnamed field does not throw: it sees nothing. */
export class CompleteValues {
  readonly #driver: Driver;

  constructor(driver: Driver) {
    this.#driver = driver;
  }

  /** The failure for a value over which the lab's code has tripped, or that it has read in vain. */
  blame(value: BadValue, evidence: readonly Evidence[], isNever?: true): PropertyViolated {
    const { node, method, path, found } = value;
    const part = { node, method, path, args: cut(value.args), result: cut(value.result) };
    const seen = isAbsent(found)
      ? { kind: 'absent-value' as const, isNull: found === 'null', ...(isNever && { isNever }) }
      : { kind: 'mistyped-value' as const, found, allowed: this.#allowed(value) ?? [] };
    return new PropertyViolated(ruleOf(this.#lab, 'complete-values'), {
      ...part,
      ...seen,
      cause: 'assertion',
      evidence,
    });
  }

  /** Demands a value for each field that the lab has read, unless that is optional, and the right kind of every value. */
  demand(): void {
    const driver = this.#driver;
    const { demands, script } = driver;
    for (const read of script.fieldKinds === undefined ? [] : this.#reads()) {
      const allowed = this.#allowed(read);
      if (allowed === undefined || !this.#isChecked(read)) continue;
      const key = `${sourceOfValue(read)}: ${read.name}`;
      const gap = (): PropertyViolated => {
        driver.placeAt(read.line);
        return this.blame(read, [], true);
      };
      if (!allowed.includes(read.found)) demands.demand(isAbsent(read.found) ? key : `${key} with the right type`, gap);
      if (!isAbsent(read.found) || allowed.includes(read.found)) demands.observe(key);
    }
  }

  /** The kinds that the lab's code has read, in a run that surveys. */
  get kinds(): FieldKinds {
    return kindsIn(this.#reads());
  }

  #reads(): FieldRead[] {
    const answer = this.#driver.bridge.enter('reads');
    if (typeof answer !== 'string') this.#driver.abort(new Mistake(BROKEN));
    const given: FieldRead[] = JSON.parse(answer);
    return given.map((read) => ({ ...checkedValue(read), line: Number(read.line) }));
  }

  get #lab(): DeclaredLab {
    return known(this.#driver.lab?.declared, 'lab that has been loaded');
  }

  #fieldsOf(value: BadValue): FieldKinds[string] {
    return this.#driver.script.fieldKinds?.[sourceOfValue(value)] ?? {};
  }

  #allowed(value: BadValue): readonly ValueKind[] | undefined {
    const fields = this.#fieldsOf(value);
    return Object.hasOwn(fields, value.name) ? fields[value.name] : undefined;
  }

  /** A whole result counts only if the lab looks inside it. Otherwise the test may ignore it, or the clerk may have given up. */
  #isChecked(read: BadValue): boolean {
    if (read.name !== '' || read.method === 'state') return true;
    return Object.keys(this.#fieldsOf(read)).length > 1 && this.#lab.model?.isUnknown === undefined;
  }
}

function kindsIn(reads: readonly BadValue[]): FieldKinds {
  const fieldsOf = (own: readonly BadValue[]): FieldKinds[string] =>
    Object.fromEntries(
      Map.groupBy(own, ({ name }) => name)
        .entries()
        .map(([name, all]) => [name, all.map(({ found }) => found)]),
    );
  return Object.fromEntries(
    Map.groupBy(reads, sourceOfValue)
      .entries()
      .map(([source, own]) => [source, fieldsOf(own)]),
  );
}
