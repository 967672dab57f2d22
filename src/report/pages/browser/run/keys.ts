import { type Keys, toggle } from '../live/use-keys.ts';
import type { PageState } from './page-state.ts';

/** Moves through the run with the keys that the panel names. */
export function onKey(page: PageState, event: KeyboardEvent): void {
  if (event.ctrlKey || event.metaKey || event.altKey || !(event.target instanceof Element)) return;
  const isStepping = event.target.matches('.add-print input') && ['ArrowUp', 'ArrowDown'].includes(event.key);
  if (event.target.matches('input, select, textarea') && !isStepping) return;
  // The space bar presses a button that has the focus.
  if (event.key === ' ' && event.target.matches('button, summary')) return;
  if (event.key === 'Enter' && event.target.matches('a, summary, button:not(.step)')) return;
  // The page around a frame has its own use for this key.
  if (event.key === 'Escape' && !(page.isPanelOpen.value && matchMedia('(max-width: 760px)').matches)) return;
  const action = keysOf(page)[event.key];
  if (action === undefined) return;
  event.preventDefault();
  action();
}

function keysOf(page: PageState): Keys {
  const { run, explanation, step, isPlaying, isPanelOpen } = page;
  const go = (moment: number | undefined) => {
    if (moment !== undefined) page.select(moment, { opensPanel: false });
  };
  return {
    ...Object.fromEntries(explanation.keyEvents.map(({ event }, position) => [position + 1, () => go(event)])),
    ArrowDown: () => page.move(1),
    j: () => page.move(1),
    ArrowUp: () => page.move(-1),
    k: () => page.move(-1),
    ArrowLeft: () => go(step && run.causeOf(step)),
    ArrowRight: () => go(step && run.effectOf(step)),
    l: () => page.moveToLeader(1),
    L: () => page.moveToLeader(-1),
    f: () => page.moveToFault(1),
    F: () => page.moveToFault(-1),
    e: () => go(page.firstMoment),
    p() {
      page.select(page.selected.value);
      focusWhenDrawn('.code .marked', '.code .ran');
    },
    ' ': () => toggle(isPlaying),
    Enter: () => (isPanelOpen.value = true),
    Escape: () => (isPanelOpen.value = false),
    '/': () => document.querySelector<HTMLInputElement>('.search')?.focus(),
  };
}

/** Moves the focus to the first of these elements that is there once the present changes have been drawn. */
export function focusWhenDrawn(...selectors: string[]): void {
  queueMicrotask(() => selectors.flatMap((each) => document.querySelector<HTMLElement>(each) ?? [])[0]?.focus());
}
