import type { Divergence } from '../../../../failures/diff/divergence.ts';
import { DETAIL } from '../../../../failures/explain/explained-events.ts';
import type { Tab } from '../../student-data.ts';
import { counted, formatMoment } from '../run/format.ts';
import type { PageState } from '../run/page-state.ts';

/** The sentence that names the first event in which two runs differ. */
export function Difference({ divergence, tabs }: { divergence: Divergence | null; tabs: readonly [Tab, Tab] }) {
  const isChange = tabs.every(({ request }) => request.variation === undefined && request.code !== 'reference');
  return (
    <section class="divergence" aria-label="The first difference">
      <p class="faint">{sentenceOf(divergence, isChange)}</p>
      {divergence?.sides.map(({ text }, side) => (
        <p key={side}>
          <b>{tabs[side]?.label}:</b> {text}
        </p>
      ))}
    </section>
  );
}

function sentenceOf(divergence: Divergence | null, isChange: boolean): string {
  if (divergence === null)
    return isChange ? 'Your last change has no effect on this run.' : 'The runs are the same, event by event.';
  const { atMs, same, occasion } = divergence;
  const when = `at ${formatMoment(atMs)}, after ${counted(same, 'equal event')}${occasion && `, when ${occasion}`}`;
  return `${isChange ? 'Your last change takes effect' : 'The runs first differ'} ${when}.`;
}

/**
 * Shows two runs at their first difference, and lets each follow the other: to the same event up to there, and to the
 * same time from there on.
 *
 * @returns the function that ends it.
 */
export function moveTogether(runs: readonly [PageState, PageState], divergence: Divergence | null): () => void {
  let isFollowing = true;
  const ends = ([0, 1] as const).map((side) => {
    const [leader, follower] = [runs[side], runs[1 - side]!];
    const [own = Infinity, theirs = Infinity] = [side, 1 - side].map((each) => divergence?.sides[each]?.event);
    // With every event in a row of its own, both runs have the same rows up to the difference.
    leader.showDetail(DETAIL.everything);
    leader.jumpTo(divergence === null ? follower.selected.value : own);
    return leader.selected.subscribe((moment) => {
      if (isFollowing) return;
      isFollowing = true;
      follower.jumpTo(moment < own ? moment : moment === own ? theirs : follower.eventAt(leader.row.value?.atMs ?? 0));
      isFollowing = false;
    });
  });
  isFollowing = false;
  return () => {
    for (const end of ends) end();
    for (const run of runs) run.showDetail(DETAIL.explanation);
  };
}
