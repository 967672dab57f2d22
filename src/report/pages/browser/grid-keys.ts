const PAGE_ROWS = 15;

/** Key → the rows and columns by which it moves. */
const MOVES: Readonly<Record<string, readonly [down: number, right: number]>> = {
  ArrowRight: [0, 1],
  ArrowLeft: [0, -1],
  ArrowDown: [1, 0],
  ArrowUp: [-1, 0],
  PageDown: [PAGE_ROWS, 0],
  PageUp: [-PAGE_ROWS, 0],
  Home: [0, -Infinity],
  End: [0, Infinity],
};

/**
 * Makes a table of links a single stop of the Tab key. Arrow keys, Home, End, PageUp and PageDown move inside the
 * table. Returns a function that makes the first cell that stop, for when the rows have been drawn anew.
 */
export function moveByArrows(table: HTMLTableElement): () => void {
  let current: HTMLElement | undefined;

  function take(link: HTMLElement): void {
    if (current !== undefined) current.tabIndex = -1;
    link.tabIndex = 0;
    current = link;
  }

  table.addEventListener('focusin', ({ target }) => {
    if (target instanceof HTMLElement && target.matches('td a')) take(target);
  });
  table.addEventListener('keydown', (event) => {
    if (event.ctrlKey || event.altKey || event.metaKey || event.shiftKey) return;
    const cell = event.target instanceof Element ? event.target.closest('td') : null;
    const line = cell?.parentElement;
    const move = MOVES[event.key];
    if (move === undefined || cell === null || !(line instanceof HTMLTableRowElement)) return;

    event.preventDefault();
    const [down, right] = move;
    const rows = [...(table.tBodies[0]?.rows ?? [])].filter((each) => each.querySelector('td a') !== null);
    const row = rows[Math.min(Math.max(rows.indexOf(line) + down, 0), rows.length - 1)];
    const column = Math.min(Math.max(cell.cellIndex + right, 2), line.cells.length - 1);
    const link = row?.cells[column]?.querySelector<HTMLElement>('a');
    link?.focus();
    link?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  });
  return () => {
    const link = table.querySelector<HTMLElement>('tbody td a');
    if (link !== null) take(link);
  };
}
