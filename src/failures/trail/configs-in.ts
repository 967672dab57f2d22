import { firstOf } from '../obligations/obligation.ts';
import type { Variable } from '../own-code/variable.ts';

/** The path of a server's list or map of configurations, which are structs with a number and shards. */
export function configsIn({ parts }: Variable, path: readonly string[] = []): readonly string[] | undefined {
  if (partOf(parts?.get('[0]'), 'num') && partOf(parts?.get('[0]'), 'shards')) return path;
  return firstOf(parts ?? [], ([segment, part]) =>
    segment.startsWith('[') || segment === '.rf' ? undefined : configsIn(part, [...path, segment]),
  );
}

export function partOf(config: Variable | undefined, name: string): Variable | undefined {
  return [...(config?.parts ?? [])].find(([segment]) => segment.toLowerCase() === `.${name}`)?.[1];
}
