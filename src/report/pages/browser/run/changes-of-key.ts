import { nameIn, type Path } from '../../../../failures/own-code/variable.ts';

/**
 * The changes of a step that belong on a card about a key. The other entries that the step applies are about other keys and other
 * clients.
 *
 * @param entries the number of log entries that the step applies.
 */
export function changesOfKey<Change extends { path: Path }>(
  all: readonly Change[],
  key: string | undefined,
  entries: number,
): readonly Change[] {
  if (key === undefined) return all;
  const ofKey = all.filter(({ path }) => path.some((segment) => nameIn(segment) === key));
  return entries > 1 || ofKey.length > 0 ? ofKey : all;
}
