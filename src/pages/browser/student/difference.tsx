import type { Parting } from '../../../failures/diff/parting.ts';
import { DETAIL } from '../../../failures/explain/story.ts';
import { counted, formatMoment } from '../run/format.ts';
import type { PageState } from '../run/page-state.ts';
import type { Tab } from './student-page.ts';

/** The sentence that names the first event in which two runs differ. */
export function Difference({
  parting,
  tabs,
  isCompared,
}: {
  parting: Parting | null;
  tabs: readonly [Tab, Tab];
  isCompared: boolean;
}) {
  const isChange = tabs.every(({ request }) => request.variation === undefined && request.code !== 'reference');
  return (
    <section class={`parting ${isCompared ? '' : 'brief'}`} aria-label="The first difference">
      <p class="until">{sentenceOf(parting, isChange)}</p>
      {parting?.sides.map(({ text }, side) => (
        <p key={side}>
          <b>{tabs[side]?.label}:</b> {text}
        </p>
      ))}
    </section>
  );
}

function sentenceOf(parting: Parting | null, isChange: boolean): string {
  if (parting === null)
    return isChange ? 'Your last change has no effect on this run.' : 'The runs are the same, event by event.';
  const { atMs, same, occasion } = parting;
  const when = `at ${formatMoment(atMs)}, after ${counted(same, 'equal event')}${occasion && `, when ${occasion}`}`;
  return `${isChange ? 'Your last change takes effect' : 'The runs first differ'} ${when}.`;
}

/**
 * Shows two runs at their first difference, and lets each follow the other: to the same event up to there, and to the
 * same time from there on.
 *
 * @returns the function that ends it.
 */
export function moveTogether(runs: readonly [PageState, PageState], parting: Parting | null): () => void {
  let isFollowing = true;
  const ends = ([0, 1] as const).map((side) => {
    const [leader, follower] = [runs[side], runs[1 - side]!];
    const [own = Infinity, theirs = Infinity] = [side, 1 - side].map((each) => parting?.sides[each]?.event);
    // With every event in a row of its own, both runs have the same rows up to the difference.
    leader.detail.value = DETAIL.everything;
    leader.jumpTo(parting === null ? follower.selected.value : own);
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
    for (const run of runs) run.showDetail(DETAIL.story);
  };
}
