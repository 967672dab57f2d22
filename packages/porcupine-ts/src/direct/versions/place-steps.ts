import type { Finding } from '../../verdict/finding.ts';
import { idle, noVersionToRefuse, outOfOrder } from './findings.ts';
import type { Step } from './steps.ts';
import type { VersionHistory } from './version-history.ts';

/** A limit in time, and the operation that sets it. */
interface Bound {
  readonly at: number;
  readonly by: number;
  /** For a put that may have had no effect: the operation that shows that its version was still there afterwards. */
  readonly stillSeenBy?: number | undefined;
}

/** A step with its moment. */
export interface PlacedStep extends Bound {
  readonly writer: number;
}

interface Placement {
  readonly placed: readonly PlacedStep[];
  /** The operation that rules out the first step that is not placed, if one does. */
  readonly endedBy: number | undefined;
}

/**
 * Gives every step the earliest moment that it can have; a finding when one can have none.
 *
 * Each operation limits one step from below or from above, except one that was refused, or that only may have written: it
 * needs a moment before its version was made, *or* one after that was replaced. Such limits keep this property: of two
 * solutions, the earlier moment of each step is a solution, too. So there is a least one, and it is found by moving steps
 * later only when something forces them to. A step that nobody has seen may never come: then the list ends before it.
 */
export function placeSteps(history: VersionHistory, steps: readonly Step[]): readonly PlacedStep[] | Finding {
  const { operations, callAt, returnAt } = history;
  const limits = limitsOf(history, steps.length);
  /** For each step the first writer that is not too early for it. */
  const firstWriter = new Int32Array(steps.length);
  for (;;) {
    const placement = placeOnce(history, steps, limits, firstWriter);
    if ('rule' in placement) return placement;
    const { placed, endedBy } = placement;
    let isSettled = true;
    for (const [place, operation] of operations.entries()) {
      if (
        operation?.kind !== 'refused' &&
        (operation?.kind !== 'tried' || returnAt[place] === Number.POSITIVE_INFINITY)
      )
        continue;
      const { kind, version } = operation;
      const made = placed[0]?.at ?? Number.POSITIVE_INFINITY;
      if (kind === 'refused' && made > returnAt[place]!) return noVersionToRefuse(place);
      const replaced = placed[version];
      if (version > placed.length || (replaced !== undefined && replaced.at <= returnAt[place]!)) continue;
      const stillSeenBy = replaced?.by ?? endedBy;
      // With no value there is no version to refuse: that needs a moment between two steps.
      if (version <= (kind === 'refused' ? 1 : 0)) return idle(kind, place, stillSeenBy);
      if (placed[version - 1]!.at >= callAt[place]!) continue;
      limits.after[version - 1] = { at: callAt[place]!, by: place, stillSeenBy };
      isSettled = false;
    }
    if (isSettled) return placed;
  }
}

/** For each step, the latest call of an operation that comes before it, and the first return of one behind it. */
function limitsOf(
  { operations, callAt, returnAt }: VersionHistory,
  steps: number,
): { after: (Bound | undefined)[]; before: (Bound | undefined)[] } {
  const after: (Bound | undefined)[] = Array(steps).fill(undefined);
  const before: (Bound | undefined)[] = Array(steps).fill(undefined);
  for (const [by, operation] of operations.entries()) {
    if (operation?.kind !== 'read' && operation?.kind !== 'write') continue;
    const { version } = operation;
    if (version < steps && callAt[by]! > (after[version]?.at ?? Number.NEGATIVE_INFINITY))
      after[version] = { at: callAt[by]!, by };
    if (version > 0 && returnAt[by]! < (before[version - 1]?.at ?? Number.POSITIVE_INFINITY))
      before[version - 1] = { at: returnAt[by]!, by };
  }
  return { after, before };
}

function placeOnce(
  history: VersionHistory,
  steps: readonly Step[],
  { after, before }: ReturnType<typeof limitsOf>,
  firstWriter: Int32Array,
): Placement | Finding {
  const { callAt, returnAt } = history;
  const needed = steps.findLastIndex(({ shownBy }) => shownBy !== undefined);
  const placed: PlacedStep[] = [];
  let earliest: Bound = { at: Number.NEGATIVE_INFINITY, by: -1 };
  for (const [version, { writers, shownBy }] of steps.entries()) {
    const own = after[version];
    if (own !== undefined && own.at > earliest.at) earliest = own;
    // Steps only ever move later, so a writer that is too early stays so.
    while (returnAt[writers[firstWriter[version]!]!]! < earliest.at) firstWriter[version]!++;
    const writer = writers[firstWriter[version]!];
    const { stillSeenBy } = earliest;
    if (writer === undefined) {
      if (version > needed) return { placed, endedBy: earliest.by };
      return outOfOrder(history, { version, earlier: writers.at(-1)!, later: earliest.by, shownBy, stillSeenBy });
    }
    if (callAt[writer]! > earliest.at) earliest = { at: callAt[writer]!, by: writer };
    const latest = before[version];
    if (latest !== undefined && latest.at < earliest.at)
      return outOfOrder(history, { version, earlier: latest.by, later: earliest.by, stillSeenBy });
    placed.push({ ...earliest, writer });
  }
  return { placed, endedBy: undefined };
}
