import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { History } from '../../../../failures/trail/history.ts';
import type { QuotedLine } from '../../../../testkit/lab-test/root-cause.ts';
import type { QuotedOnPage, RunPageData } from '../../run-page-data.ts';
import { capital, formatMoment } from './format.ts';
import type { PageState } from './page-state.ts';
import { Place, PlacedLine, QuotedCode } from './source-line.tsx';

/** At most this many rows of a history are shown at once. */
const ROWS_SHOWN = 5;
/** In a tall window, this height is enough for the diagram. */
const DIAGRAM_PX = 400;

/** The code, the waits of a hang, the last moments, the history of what failed, and guesses. Each is shown whole, or folded. */
export function Findings({ page }: { page: PageState }) {
  const { data } = page;
  const { place, waits, history } = data;
  const quoted = page.locals.value ?? data.quoted;
  return (
    <div class="all-findings" ref={useOpenWhileRoom(quoted)}>
      {quoted.text === '' ? null : (
        <Finding name="excerpts" title="The code">
          <Excerpts quoted={quoted} />
        </Finding>
      )}
      {waits.length === 0 ? null : (
        <Finding name="waits" title="Still waiting at the end">
          {waits.map(({ text, lines }, position) => (
            <p key={position}>
              {capital(text)}
              <SeenLines lines={lines} data={data} />
            </p>
          ))}
        </Finding>
      )}
      {place === undefined && <LastMoments page={page} />}
      {history === undefined || history.rows.length === 0 ? null : (
        <Finding name="history" title={`The history of ${history.subject}`}>
          <HistoryRows page={page} rows={history.rows} />
        </Finding>
      )}
      {quoted.guesses.length === 0 ? null : (
        <Finding name="suspects" title="Guesses">
          {quoted.guesses.map(({ file, line, text, note, values }) => (
            <p key={`${file}:${line}`} class="quoted">
              <PlacedLine {...{ file, line, text, note, data }} />
              {values !== '' && <small>{values}</small>}
            </p>
          ))}
        </Finding>
      )}
      {place !== undefined && <LastMoments page={page} />}
    </div>
  );
}

function Excerpts({ quoted: { text, shortText } }: { quoted: QuotedOnPage }) {
  const [isWhole, setWhole] = useState(false);
  return (
    <>
      <QuotedCode text={isWhole ? text : shortText} />
      {isWhole || text === shortText ? null : (
        <button type="button" class="all" onClick={() => setWhole(true)}>
          Show all {text.split('\n').length} lines
        </button>
      )}
    </>
  );
}

function LastMoments({ page }: { page: PageState }) {
  const { data } = page;
  if (data.lastMoments.length === 0) return null;
  return (
    <Finding name="moments" title="The last moments">
      {data.lastMoments.map((each, position) => (
        <p key={position}>
          <button
            type="button"
            class="all"
            title="Go to this moment"
            onClick={() => page.select(page.explanation.momentNear(each))}
          >
            {formatMoment(each.atMs, page.digits)}
          </button>
          <span>
            <b>{each.who}</b> {each.text}
            <SeenLines lines={each.lines} data={data} />
          </span>
        </p>
      ))}
    </Finding>
  );
}

function SeenLines({ lines, data }: { lines: readonly (QuotedLine & { role?: string })[]; data: RunPageData }) {
  return lines.map((line, position) => <PlacedLine key={position} {...line} data={data} />);
}

/** Opens each finding that leaves the diagram half of the window, until the reader opens or closes one. */
function useOpenWhileRoom(content: unknown) {
  const isChosen = useRef(false);
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const [box, main] = [ref.current, ref.current?.closest('main')];
    if (!box || !main || isChosen.current) return undefined;
    const observer = new ResizeObserver(() => {
      // A frame shares its window with the page around it.
      const { innerHeight } = frameElement?.ownerDocument.defaultView ?? window;
      const wanted = Math.min(innerHeight / 2, DIAGRAM_PX);
      const all = box.querySelectorAll('details');
      for (const finding of all) finding.open = false;
      for (const finding of all) {
        finding.open = true;
        finding.open = (main.lastElementChild?.clientHeight ?? 0) >= wanted;
      }
    });
    for (const part of [main, ...main.querySelectorAll('.deck, .key-events, .verdict')]) observer.observe(part);
    box.addEventListener('click', () => {
      isChosen.current = true;
      observer.disconnect();
    });
    return () => observer.disconnect();
  }, [content]);
  return ref;
}

function Finding({ name, title, children }: { name: string; title: string; children: ComponentChildren }) {
  return (
    <details class={`findings ${name}`} open>
      <summary>{title}</summary>
      {children}
    </details>
  );
}

function HistoryRows({ page, rows }: { page: PageState; rows: History['rows'] }) {
  const { run, data, explanation } = page;
  const [isWhole, setWhole] = useState(rows.length <= ROWS_SHOWN + 1);
  const decisive = rows.findLastIndex(({ event }) => event <= explanation.decisiveEvent);
  const from = Math.max(0, Math.min(decisive - 2, rows.length - ROWS_SHOWN));
  const short = rows.filter(({ isInShort }) => isInShort);
  return (
    <>
      {(isWhole ? rows : short.length > 0 ? short : rows.slice(from, from + ROWS_SHOWN)).map(
        ({ event, node, laterNodes: later = [], text, place }, position) => (
          <p key={position}>
            <button type="button" class="all" title="Go to this event" onClick={() => page.select(event)}>
              {formatMoment(run.step(event)?.atMs ?? 0, page.digits)}
            </button>
            <span>
              <b>{run.name(node ?? 0)}</b> {text}
              {later.length > 0 && ` (then ${later.map((each) => run.name(each)).join(', ')})`}
            </span>
            <code class="faint">{place && <Place {...place} data={data} />}</code>
          </p>
        ),
      )}
      {isWhole ? null : (
        <button type="button" class="all" onClick={() => setWhole(true)}>
          Show all {rows.length} rows
        </button>
      )}
    </>
  );
}
