import { type Keys, toggle } from '../live/use-keys.ts';
import { focusRun, type StudentPage } from './page.ts';

/** The keys of a run that the list has no use for. They reach the run wherever the focus is. */
const RUN_KEYS = ['e', 'f', 'F', 'l', 'L', 'p'];

/** The keys that work everywhere, also inside a run. */
export function pageKeys(page: StudentPage): Keys {
  const always = { n: () => page.openFailure(1), N: () => page.openFailure(-1), '?': () => toggle(page.isHelping) };
  if (page.plannedRun.value === undefined) return always;
  return {
    ...always,
    '[': () => page.openSeed(-1),
    ']': () => page.openSeed(1),
    w: () => toggle(page.isAsking),
    c: () => page.compare(),
    b: () => toggle(page.isWide),
    t() {
      page.isWide.value = false;
      // A narrow window has room for the list or for the run.
      requestAnimationFrame(() => (isListInView() ? moveInList(0, 0) : closeRun(page)));
    },
    Escape() {
      if (page.beside !== undefined) page.compare();
      else if (page.isAsking.value) toggle(page.isAsking);
      else closeRun(page);
    },
  };
}

/** Gives the focus to the run's square. In a narrow window, the list comes back only when the run is gone. */
export function closeRun(page: StudentPage): void {
  const square = squareAt(0, 0);
  page.open(undefined);
  square?.focus();
  requestAnimationFrame(() => document.activeElement?.closest('.side') ?? square?.focus());
}

/** The keys that a run has its own use for. */
export function listKeys(): Keys {
  const move = (key: string, tests: number, seeds: number) => () =>
    document.activeElement?.closest('.pane') || !isListInView() ? focusRun(key) : moveInList(tests, seeds);
  return {
    ...Object.fromEntries(RUN_KEYS.map((key) => [key, () => focusRun(key)])),
    ArrowDown: move('ArrowDown', 1, 0),
    ArrowUp: move('ArrowUp', -1, 0),
    ArrowLeft: move('ArrowLeft', 0, -1),
    ArrowRight: move('ArrowRight', 0, 1),
    '/': () => document.querySelector<HTMLElement>('.filter')?.focus(),
  };
}

function isListInView(): boolean {
  return Boolean(document.querySelector('.side')?.clientWidth);
}

/** Moves the focus through the squares, so that a screen reader follows. */
export function moveInList(tests: number, seeds: number): void {
  squareAt(tests, seeds)?.focus();
}

/** The square that is so many tests and seeds away from the present one. */
function squareAt(tests: number, seeds: number): HTMLElement | undefined {
  const rows = [...document.querySelectorAll('.test')];
  const from = document.activeElement?.closest('.test') ?? document.querySelector('.test.here');
  const row = rows[from === null ? 0 : rows.indexOf(from) + tests];
  const squares = [...(row?.querySelectorAll<HTMLElement>('.square') ?? [])];
  const places = [':focus', '[aria-current=true]', '.failed', '*'].map((selector) =>
    squares.findIndex((square) => square.matches(selector)),
  );
  return squares[(places.find((place) => place >= 0) ?? 0) + seeds];
}
