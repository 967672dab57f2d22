import { durableWrites, exactlyOnce, linearizability } from '../../contract/services.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';

/** For each client, so many texts that it can append. */
export function textsToAppend(clients: number, each: number): string[][] {
  return Array.from({ length: clients }, (_, client) => Array.from({ length: each }, (_, i) => `x ${client} ${i} y`));
}

/**
 * Checks a value to which several clients have appended texts, each client one after the other.
 *
 * @param appends the texts of each client, in order. Texts are unique, and none is part of another.
 * @throws PropertyViolated unless the value has every text once, and the texts of each client in order.
 */
export function expectAppends(key: string, value: string, appends: readonly (readonly string[])[]): void {
  const kind = 'misplaced-append';
  for (const texts of appends) {
    let earlier = '';
    for (const text of texts) {
      const at = value.indexOf(text);
      if (at < 0) throw new PropertyViolated(durableWrites, { kind, key, text, how: 'missing', chars: value.length });
      const again = value.indexOf(text, at + 1);
      if (again >= 0) throw new PropertyViolated(exactlyOnce, { kind, key, text, how: 'twice', offsets: [at, again] });
      if (at < value.indexOf(earlier))
        throw new PropertyViolated(linearizability, { kind, key, text, how: 'early', earlier });
      earlier = text;
    }
  }
}
