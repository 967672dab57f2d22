import type { PageState } from './page-state.ts';

/** The event with which the page of a run hands its {@link RunControl} to the page that holds it in a frame. */
export const RUN_DRAWN = 'run-drawn';

export interface RunControl {
  /** The frame's `src`. */
  path: string;
  window: Window;
  page: PageState;
}

/** Tells the page around this one, if there is one, that the run has been drawn. */
export function offerControl(page: PageState): void {
  const detail: RunControl = { path: frameElement?.getAttribute('src') ?? '', window, page };
  frameElement?.dispatchEvent(new CustomEvent(RUN_DRAWN, { detail, bubbles: true }));
}
