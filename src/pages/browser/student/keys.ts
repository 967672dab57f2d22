import type { Keys } from '../live/use-keys.ts';
import { type StudentPage, toggle } from './page.ts';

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
      requestAnimationFrame(() => moveInList(0, 0));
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
export function listKeys(page: StudentPage): Keys {
  if (page.isWide.value && page.plannedRun.value !== undefined) return {};
  return {
    ArrowDown: () => moveInList(1, 0),
    ArrowUp: () => moveInList(-1, 0),
    ArrowLeft: () => moveInList(0, -1),
    ArrowRight: () => moveInList(0, 1),
    '/': () => document.querySelector<HTMLElement>('.filter')?.focus(),
  };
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
