import type { Rule } from '../../contract/contract.ts';
import { durableWrites, exactlyOnce, linearizability } from '../../contract/services.ts';
import { type FailureDetails, PropertyViolated } from '../../testkit/lab-test/failure.ts';

/**
 * Checks a value to which several clients have appended texts, each client one after the other.
 *
 * @param appends the texts of each client, in order. Texts are unique, and none is part of another.
 * @throws PropertyViolated unless the value has every text once, and the texts of each client in order.
 */
export function expectAppends(key: string, value: string, appends: readonly (readonly string[])[]): void {
  for (const texts of appends) {
    let after = -1;
    for (const text of texts) {
      const at = value.indexOf(text);
      if (at < 0) {
        fail(durableWrites, {
          message: 'an acknowledged append is missing',
          expected: `${JSON.stringify(text)} in the value of ${JSON.stringify(key)}`,
          actual: `${value.length} characters without it`,
        });
      }
      if (value.includes(text, at + 1)) {
        fail(exactlyOnce, {
          message: 'an append took effect twice',
          expected: `${JSON.stringify(text)} once in the value of ${JSON.stringify(key)}`,
          actual: `the string appears at offset ${at} and again at ${value.indexOf(text, at + 1)}`,
        });
      }
      if (at < after) {
        fail(linearizability, {
          message: 'a client’s appends are in the wrong order',
          expected: `${JSON.stringify(text)} after everything that the same client appended earlier`,
          actual: 'it comes before one of those',
        });
      }
      after = at;
    }
  }
}

function fail(property: Rule, details: FailureDetails): never {
  throw new PropertyViolated(property, details);
}
