import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { lastPosition } from '../../../../base/last-position.ts';
import type { StepRow, TimelineRow } from '../../../../failures/explain/explained-events.ts';
import { sentenceOf } from '../../../../failures/record/row.ts';
import { widthOf } from './fit-name.ts';
import { type Geometry, geometryFor } from './geometry.ts';
import { LaneNames } from './lane-names.tsx';
import type { PageState } from './page-state.ts';
import { PRINTS_SHOWN, RowView } from './row-view.tsx';
import { isPrinting, useWidth } from './use-width.ts';

/** Rows so far outside of the window are there already when somebody scrolls. */
const MARGIN_PX = 400;

/** Time runs downwards, with a lane for each node and a row for each event. Only rows near the window exist. */
export function Lanes({ page }: { page: PageState }) {
  const { ref, width, height } = useWidth<HTMLDivElement>();
  const body = useRef<HTMLDivElement>(null);
  const rows = page.rows.value;
  const folded = page.folded.value;
  const geometry = useMemo(() => geometryFor(page.run, folded, width), [page, folded, width]);
  const tops = useMemo(() => topsOf(rows, geometry, page), [rows, geometry]);
  const [view, setView] = useState({ top: 0, bottom: 1_500 });

  useEffect(() => {
    const look = () => {
      const top = body.current?.getBoundingClientRect().top ?? 0;
      setView({ top: -top - MARGIN_PX, bottom: innerHeight - top + MARGIN_PX });
    };
    look();
    addEventListener('scroll', look, { passive: true, capture: true });
    addEventListener('resize', look);
    return () => {
      removeEventListener('scroll', look, true);
      removeEventListener('resize', look);
    };
  }, [rows]);

  const wanted = page.wanted.value;
  const isIdle = page.isIdle.value;
  // Only a wish makes the page scroll, not another row that opens. Until then the decisive step is kept in view.
  useLayoutEffect(() => {
    const [lanes, moment] = [ref.current, wanted?.moment ?? page.selected.value];
    const place = rows.findIndex((row) => row.kind !== 'fold' && row.moment === moment);
    if (lanes === null || body.current === null || place < 0) return;
    // On a phone the whole page scrolls, and it opens at its head.
    const scrollsAlone = getComputedStyle(lanes).overflowY === 'auto';
    if (!scrollsAlone && wanted === undefined) return;
    const [top, size] = [body.current.getBoundingClientRect().top + tops[place]!, tops[place + 1]! - tops[place]!];
    const covered = body.current.previousElementSibling?.getBoundingClientRect().bottom ?? 0;
    const free = scrollsAlone ? lanes.getBoundingClientRect().bottom : innerHeight * (geometry.isNarrow ? 0.55 : 1);
    if (top >= covered && top + size <= free) return;
    const isFar = Math.abs(top) > innerHeight * 3;
    (scrollsAlone ? lanes : window).scrollBy({
      top: top - covered - (free - covered - size) * (scrollsAlone ? 0.7 : 0.35),
      behavior: wanted?.isSmooth && !isFar ? 'smooth' : 'instant',
    });
  }, [wanted, width > 0, isIdle && height, isIdle && width]);

  // On paper all rows are there, one below the other, so that a page ends between two of them.
  const isPaper = isPrinting.value;
  const first = isPaper ? 0 : Math.max(0, firstBelow(tops, view.top) - 1);
  const last = isPaper ? rows.length : firstBelow(tops, view.bottom);
  return (
    <section
      class={`lanes ${geometry.isNarrow ? 'narrow' : ''}`}
      ref={ref}
      aria-label="Events"
      style={{ '--time': `${geometry.timeWidth}px`, '--lanes': `${geometry.width}px` }}
    >
      <LaneNames page={page} geometry={geometry} />
      <div class="rows" ref={body} style={{ minHeight: `${tops.at(-1)}px` }}>
        {rows.slice(first, last).map((row, place) => (
          <RowView
            key={row.kind === 'fold' ? row.id : row.moment}
            page={page}
            row={row}
            top={isPaper ? 0 : tops[first + place]!}
            height={heightOf(row, geometry, page)}
            geometry={geometry}
          />
        ))}
      </div>
    </section>
  );
}

function heightOf(row: TimelineRow, geometry: Geometry, page: PageState): number {
  const { isNarrow } = geometry;
  if (row.kind === 'fold') {
    if (row.isRoutine) return row.untilMs - row.atMs >= 20 ? 22 : 12;
    if (!isNarrow) return 30;
    return row.text.length > 56 ? 62 : 46;
  }
  if (row.kind === 'fault') return isNarrow ? 54 : 36;
  return (
    (isNarrow ? 56 : 36) + extraHeight(row, geometry, page) + Math.min(row.step.prints?.length ?? 0, PRINTS_SHOWN) * 17
  );
}

/** The words of a key event are never cut, so its row has room for further lines. */
function extraHeight({ keyEvent }: StepRow, { isNarrow, textWidth }: Geometry, page: PageState): number {
  const told = page.explanation.keyEvents[keyEvent ?? -1];
  const text = told && sentenceOf(page.run, told);
  if (text === undefined) return 0;
  // A line that is broken between words is not full.
  const lines = Math.ceil(widthOf(text, 'bold 13px') / Math.max(60, textWidth - 60));
  return Math.max(0, lines - (isNarrow ? 1 : 2)) * 17;
}

/** The upper edge of each row, and the lower edge of the last. */
function topsOf(rows: readonly TimelineRow[], geometry: Geometry, page: PageState): number[] {
  let top = 0;
  return [top, ...rows.map((row) => (top += heightOf(row, geometry, page)))];
}

/** The first position whose edge is below a height. */
function firstBelow(tops: readonly number[], height: number): number {
  return lastPosition(tops, (top) => top <= height) + 1;
}
