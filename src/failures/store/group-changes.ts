import { groupsOf } from '../../base/group-by.ts';
import type { Holding } from '../trail/holdings.ts';

/** A change of a group's state, as its first server has made it. */
export interface GroupChange extends Holding {
  /** The same change on each server that has made it, with this one first. */
  replicas: Holding[];
}

/**
 * Joins the changes on which replicas agree. A server that restarts goes back to an earlier value and repeats the changes since
 * then, which is no news. Its restore counts only if the server then takes another way, or answers with the old value.
 *
 * @param reader the server that has given the wrong result, after all of these changes.
 */
export function groupChangesOf(
  holdings: readonly Holding[],
  groupOf: (node: number) => string,
  reader?: number,
): GroupChange[] {
  const places = new Map(holdings.map((holding, place) => [holding, place]));
  const placeOf = ({ replicas: [first] }: GroupChange) => places.get(first!) ?? 0;
  const all = groupsOf(holdings, ({ step, path }) => `${groupOf(step.node)} ${path.join('')}`)
    .flatMap((own) => ofVariable(own, reader))
    .sort((a, b) => placeOf(a) - placeOf(b));
  // Several paths may lead to one object. Its change is told with the first of them.
  const alike = groupsOf(all, ({ step, site, before, whole, path }) =>
    JSON.stringify([step.event, site, before, whole, path.slice(-2)]),
  );
  const kept = new Set(alike.flatMap((same) => same.filter(({ path }) => path.join() === same[0].path.join())));
  return all.filter((change) => kept.has(change));
}

function ofVariable(holdings: readonly Holding[], reader: number | undefined): GroupChange[] {
  const changes: GroupChange[] = [];
  /** By node: the position of the last change that it has made, and the restore that it has had since. */
  const positions = new Map<number, number>();
  const restores = new Map<number, Holding>();
  /** The nodes that have ever gone back. They repeat a change only if they make it with the same statement. */
  const restored = new Set<number>();
  const add = (holding: Holding) => changes.push({ ...holding, replicas: [holding] }) - 1;
  const addRestore = (node: number) => {
    const restore = restores.get(node);
    if (restore !== undefined && restore.whole !== changes.at(-1)?.whole) add(restore);
  };
  for (const holding of holdings) {
    const { step, whole, isRestore } = holding;
    const since = isRestore ? -1 : (positions.get(step.node) ?? -1);
    const mayRepeat = (each: Holding) =>
      isRestore || each.isRestore || !restored.has(step.node) || each.site === holding.site;
    const known = changes.findIndex((each, position) => position > since && each.whole === whole && mayRepeat(each));
    if (isRestore) restored.add(step.node);
    if (isRestore && (known >= 0 || whole === undefined)) {
      positions.set(step.node, whole === undefined ? -1 : known);
      restores.set(step.node, holding);
      continue;
    }
    // The same value may come about in another way, as when a request that was forgotten is executed again.
    const same = changes[known];
    const isNew =
      same === undefined || (restores.has(step.node) && same.before !== holding.before && known === changes.length - 1);
    if (isNew && !isRestore) addRestore(step.node);
    if (!isNew) same.replicas.push(holding);
    positions.set(step.node, isNew ? add(holding) : known);
    restores.delete(step.node);
  }
  if (reader !== undefined) addRestore(reader);
  return changes;
}
