import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Row } from '../../../failures/explain/explained-events.ts';
import { type Geometry, geometryFor } from './geometry.ts';
import { LaneNames } from './lane-names.tsx';
import type { PageState } from './page-state.ts';
import { PRINTS_SHOWN, RowView } from './row-view.tsx';
import { useWidth } from './use-width.ts';

/** Rows so far outside of the window are there already when somebody scrolls. */
const MARGIN_PX = 400;

/** Time runs downwards, with a lane for each node and a row for each event. Only rows near the window exist. */
export function Lanes({ page }: { page: PageState }) {
  const { ref, width } = useWidth<HTMLDivElement>();
  const body = useRef<HTMLDivElement>(null);
  const rows = page.rows.value;
  const folded = page.folded.value;
  const geometry = useMemo(() => geometryFor(page.run, folded, width), [page, folded, width]);
  const tops = useMemo(() => topsOf(rows, geometry), [rows, geometry]);
  const [view, setView] = useState({ top: 0, bottom: 1_500 });

  useEffect(() => {
    const look = () => {
      const top = body.current?.getBoundingClientRect().top ?? 0;
      setView({ top: -top - MARGIN_PX, bottom: innerHeight - top + MARGIN_PX });
    };
    look();
    addEventListener('scroll', look, { passive: true });
    addEventListener('resize', look);
    return () => {
      removeEventListener('scroll', look);
      removeEventListener('resize', look);
    };
  }, [rows]);

  const wanted = page.wanted.value;
  // Only a wish makes the page scroll, not another row that opens.
  useLayoutEffect(() => {
    const place = rows.findIndex((row) => row.kind !== 'fold' && row.moment === wanted?.moment);
    if (body.current === null || wanted === undefined || place < 0) return;
    const top = body.current.getBoundingClientRect().top + tops[place]!;
    const covered = body.current.previousElementSibling?.getBoundingClientRect().bottom ?? 0;
    const free = geometry.isNarrow ? innerHeight * 0.55 : innerHeight;
    if (top >= covered && top < free - 60) return;
    const isFar = Math.abs(top) > innerHeight * 3;
    scrollTo({
      top: scrollY + top - covered - (free - covered) * 0.35,
      behavior: wanted.isSmooth && !isFar ? 'smooth' : 'instant',
    });
  }, [wanted, width > 0]);

  const first = Math.max(0, firstBelow(tops, view.top) - 1);
  const last = firstBelow(tops, view.bottom);
  return (
    <section
      class={`lanes ${geometry.isNarrow ? 'narrow' : ''}`}
      ref={ref}
      aria-label="Events"
      style={{ '--time': `${geometry.timeWidth}px`, '--lanes': `${geometry.width}px` }}
    >
      <LaneNames page={page} geometry={geometry} />
      <div class="rows" ref={body} style={{ height: `${tops.at(-1)}px` }}>
        {rows.slice(first, last).map((row, place) => (
          <RowView
            key={row.kind === 'fold' ? row.id : row.moment}
            page={page}
            row={row}
            top={tops[first + place]!}
            height={heightOf(row, geometry)}
            geometry={geometry}
          />
        ))}
      </div>
    </section>
  );
}

function heightOf(row: Row, { isNarrow }: Geometry): number {
  if (row.kind === 'fold') {
    if (row.isRoutine) return row.untilMs - row.atMs >= 20 ? 22 : 12;
    if (!isNarrow) return 30;
    return row.text.length + (row.repetition?.text.length ?? 0) > 56 ? 62 : 46;
  }
  if (row.kind === 'fault') return isNarrow ? 54 : 36;
  return (isNarrow ? 56 : 36) + Math.min(row.step.prints?.length ?? 0, PRINTS_SHOWN) * 17;
}

/** The upper edge of each row, and the lower edge of the last. */
function topsOf(rows: readonly Row[], geometry: Geometry): number[] {
  let top = 0;
  return [top, ...rows.map((row) => (top += heightOf(row, geometry)))];
}

/** The first position whose edge is below a height. */
function firstBelow(tops: readonly number[], height: number): number {
  let [above, below] = [-1, tops.length];
  while (below - above > 1) {
    const middle = (above + below) >> 1;
    if (tops[middle]! > height) below = middle;
    else above = middle;
  }
  return below;
}
