import type { ComponentChild } from 'preact';
import { useRef, useState } from 'preact/hooks';
import type { PrintedView } from '../../student-data.ts';
import type { RunControl } from '../run/run-control.ts';
import { keyOf, type StudentPage } from './page.ts';

export interface AddedPrints {
  /** The run with the prints; undefined while there is none. */
  answer: PrintedView | undefined;
  /** The list of the prints, with what is known of their run. */
  bar: ComponentChild;
  /** Lets the lines of a run that has been drawn take prints. */
  connect(run: RunControl): void;
}

/** The prints that the student has added to the run in view. A save removes them, because it may move their lines. */
export function useAddedPrints({ server, shown: { request } }: StudentPage, build: unknown): AddedPrints {
  const key = JSON.stringify([keyOf(request), build]);
  const [added, setAdded] = useState({ key, byPlace: new Map<string, string>() });
  const byPlace = added.key === key ? added.byPlace : new Map<string, string>();
  const prints = [...byPlace.values()];
  const { answer, error } = server.useAnswer('print', prints.length > 0 ? { run: request, prints } : undefined, build);
  const latest = useRef({ key, byPlace, moment: 0 });
  Object.assign(latest.current, { key, byPlace });
  const remove = (place: string) =>
    setAdded({ key, byPlace: new Map([...byPlace].filter(([each]) => each !== place)) });
  const isAmiss = error !== undefined || answer?.isSame === false;
  return {
    answer,
    bar: prints.length > 0 && (
      <section class={`added-prints ${isAmiss ? 'warning' : ''}`} aria-label="Added prints">
        {[...byPlace].map(([place, print]) => (
          <button key={place} type="button" aria-label={`Remove the print ${print}`} onClick={() => remove(place)}>
            <code>{print}</code> ×
          </button>
        ))}
        <span role="status">{error ?? answer?.remarks.join(' ') ?? 'Replaying …'}</span>
      </section>
    ),
    connect({ page, path }) {
      // Only today's files can be built again.
      if (request.code !== undefined) return;
      page.onPrint.value = ({ place, expressions }) => {
        const { current } = latest;
        current.moment = page.selected.value;
        setAdded({ key: current.key, byPlace: new Map(current.byPlace).set(place, `${place} ${expressions}`.trim()) });
      };
      if (prints.length > 0 && (answer === undefined || answer.isAligned)) page.jumpTo(latest.current.moment);
      if (path === answer?.page) page.showLog();
    },
  };
}
