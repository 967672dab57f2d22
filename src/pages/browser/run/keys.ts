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
  const action = actionFor(page, event.key);
  if (action === undefined) return;
  event.preventDefault();
  action();
}

function actionFor(page: PageState, key: string): (() => void) | undefined {
  const go = (moment: number | undefined) => () => {
    if (moment !== undefined) page.select(moment, { opensPanel: false });
  };
  const { run, explanation, step } = page;
  const keyEvent = explanation.keyEvents[Number(key) - 1];
  if (keyEvent !== undefined) return go(keyEvent.event);
  switch (key) {
    case 'ArrowDown':
    case 'j':
      return () => page.move(1);
    case 'ArrowUp':
    case 'k':
      return () => page.move(-1);
    case 'ArrowLeft':
      return go(step && run.causeOf(step));
    case 'ArrowRight':
      return go(step && run.effectOf(step));
    case 'l':
      return () => page.moveToLeader(1);
    case 'L':
      return () => page.moveToLeader(-1);
    case 'f':
      return () => page.moveToFault(1);
    case 'F':
      return () => page.moveToFault(-1);
    case 'e':
      return go(page.firstMoment);
    case 'p':
      return () => {
        page.select(page.selected.value);
        focusWhenDrawn('.code .marked', '.code .ran');
      };
    case ' ':
      return () => {
        page.isPlaying.value = !page.isPlaying.value;
      };
    case 'Enter':
    case 'Escape':
      return () => {
        page.isPanelOpen.value = key === 'Enter';
      };
    case '/':
      return () => document.querySelector<HTMLInputElement>('.search')?.focus();
    default:
      return undefined;
  }
}

/** Moves the focus to the first of these elements that is there once the present changes have been drawn. */
export function focusWhenDrawn(...selectors: string[]): void {
  queueMicrotask(() => selectors.flatMap((each) => document.querySelector<HTMLElement>(each) ?? [])[0]?.focus());
}
