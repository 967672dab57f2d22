import type { VersionedOperation } from '../../../checker/kv-history.ts';
import { expectVersionsLinearizable } from './expect-linearizable.ts';

/**
 * Judges a history by the course's model, which ignores the version that a get returns (Go: `CheckPorcupine`). Every get
 * is given the version that the put of its value has created.
 *
 * @param operations no two puts to a key have the same value.
 * @throws PropertyViolated when the history is not linearizable.
 */
export function expectPorcupine(operations: readonly VersionedOperation[]): void {
  const versions = new Map<string, number>();
  const idOf = (key: string, value: string) => JSON.stringify([key, value]);
  for (const { input } of operations) {
    if (input.op === 'put') versions.set(idOf(input.key, input.value), input.version + 1);
  }
  expectVersionsLinearizable(
    operations.map((operation) => {
      const { input, output } = operation;
      if (typeof output !== 'object') return operation;
      const version = versions.get(idOf(input.key, output.value)) ?? output.version;
      return { ...operation, output: { ...output, version } };
    }),
    operations,
  );
}
