import type { HeatMapData } from '../heat-map-data.ts';
import { element } from './element.ts';
import { drawHeatMap } from './heat-map-table.ts';

const data = JSON.parse(document.getElementById('data')?.textContent ?? '') as HeatMapData;
const place = document.getElementById('heat-map');
if (place !== null) drawHeatMap(place, data);
for (const table of document.querySelectorAll<HTMLTableElement>('table.sortable')) makeSortable(table);

/** Turns the column heads of `table.sortable` into buttons that sort its rows, first one way, then the other. */
function makeSortable(table: HTMLTableElement): void {
  const body = table.tBodies[0];
  const heads = [...(table.tHead?.rows[0]?.cells ?? [])];
  if (body === undefined) return;
  heads.forEach((head, column) => {
    const kind = head.dataset.sort;
    if (kind === 'none') return;
    const button = element('button', { type: 'button' }, ...head.childNodes);
    head.append(button);
    button.addEventListener('click', () => {
      const isDown = head.getAttribute('aria-sort') === 'ascending';
      for (const other of heads) other.removeAttribute('aria-sort');
      head.setAttribute('aria-sort', isDown ? 'descending' : 'ascending');
      const sign = isDown ? -1 : 1;
      const rows = [...body.rows].sort(
        (a, b) => sign * compareCells(a.cells[column], b.cells[column], kind === 'number'),
      );
      body.append(...rows);
    });
  });
}

function compareCells(a: HTMLElement | undefined, b: HTMLElement | undefined, isNumber: boolean): number {
  if (isNumber) return Number(a?.dataset.value) - Number(b?.dataset.value);
  return (a?.textContent ?? '').localeCompare(b?.textContent ?? '', 'en', { numeric: true });
}
