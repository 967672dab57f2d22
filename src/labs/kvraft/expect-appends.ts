import { durableWrites, exactlyOnce, linearizability } from '../../testkit/contract/services.ts';
import { kvEvidence } from '../../testkit/key-value/kv-evidence.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';
import type { KvCluster } from './cluster.ts';

/** For each client, so many texts that it can append. */
export function textsToAppend(clients: number, each: number): string[][] {
  return Array.from({ length: clients }, (_, client) => Array.from({ length: each }, (_, i) => `x ${client} ${i} y`));
}

/**
 * Checks the value that the last get has returned, to which several clients have appended texts, each client one after the other.
 *
 * @param appends the texts of each client, in order. Texts are unique, and none is part of another.
 * @throws PropertyViolated unless the value has every text once, and the texts of each client in order.
 */
export function expectAppends(
  cluster: Pick<KvCluster, 'history' | 'log'>,
  { key, value }: { key: string; value: string },
  appends: readonly (readonly string[])[],
): void {
  const misplaced = (text: string, { isTwice = false } = {}) => {
    const operations = cluster.history.operations().filter(({ input }) => input.key === key);
    const append = operations.find(({ input }) => input.op === 'append' && input.value === text);
    const get = operations.findLast(({ input }) => input.op === 'get');
    const evidence = kvEvidence([append ?? [], get ?? []].flat(), { logs: [cluster.log], isTwice });
    return { kind: 'misplaced-append', key, text, evidence } as const;
  };
  for (const texts of appends) {
    let earlier = '';
    for (const text of texts) {
      const at = value.indexOf(text);
      if (at < 0)
        throw new PropertyViolated(durableWrites, { ...misplaced(text), how: 'missing', chars: value.length });
      const again = value.indexOf(text, at + 1);
      if (again >= 0)
        throw new PropertyViolated(exactlyOnce, {
          ...misplaced(text, { isTwice: true }),
          how: 'twice',
          offsets: [at, again],
        });
      if (at < value.indexOf(earlier))
        throw new PropertyViolated(linearizability, { ...misplaced(text), how: 'early', earlier });
      earlier = text;
    }
  }
}
