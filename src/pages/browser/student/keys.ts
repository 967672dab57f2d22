import { type Keys, toggle } from '../live/use-keys.ts';
import { focusRun, type StudentPage } from './page.ts';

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
      requestAnimationFrame(() => (isListInView() ? moveInList(0, 0) : page.open(undefined)));
    },
    Escape() {
      if (page.beside !== undefined) page.compare();
      else if (page.isAsking.value) toggle(page.isAsking);
      else {
        moveInList(0, 0);
        page.open(undefined);
      }
    },
  };
}

/** The keys that a run has its own use for. */
export function listKeys(): Keys {
  const move = (tests: number, seeds: number) => () =>
    document.activeElement?.closest('.pane') || !isListInView() ? focusRun() : moveInList(tests, seeds);
  return {
    ArrowDown: move(1, 0),
    ArrowUp: move(-1, 0),
    ArrowLeft: move(0, -1),
    ArrowRight: move(0, 1),
    '/': () => document.querySelector<HTMLElement>('.filter')?.focus(),
  };
}

function isListInView(): boolean {
  return Boolean(document.querySelector('.side')?.clientWidth);
}

/** Moves the focus through the squares, so that a screen reader follows. */
export function moveInList(tests: number, seeds: number): void {
  const rows = [...document.querySelectorAll('.test')];
  const from = document.activeElement?.closest('.test') ?? document.querySelector('.test.here');
  const row = rows[from === null ? 0 : rows.indexOf(from) + tests];
  const squares = [...(row?.querySelectorAll<HTMLElement>('.square') ?? [])];
  const places = [':focus', '[aria-current=true]', '.failed', '*'].map((selector) =>
    squares.findIndex((square) => square.matches(selector)),
  );
  squares[(places.find((place) => place >= 0) ?? 0) + seeds]?.focus();
}
