import { known } from '../../../base/assert.ts';
import type { CellCode, HeatMapData, HeatMapRow, HeatMapTest } from '../heat-map-data.ts';
import { element } from './element.ts';
import { findsStudent } from './finds-student.ts';
import { moveByArrows } from './grid-keys.ts';

/** Code → class and meaning, from the worst to the best. The letter of the code makes a cell readable without colour. */
const CELLS: Readonly<Record<CellCode, readonly [name: string, words: string]>> = {
  B: ['failed', 'does not build'],
  C: ['failed', 'crashed'],
  M: ['failed', 'out of memory'],
  T: ['failed', 'ran out of time'],
  L: ['failed', 'livelock'],
  F: ['failed', 'failed'],
  '~': ['partly', 'some of the points'],
  A: ['staff', 'points set by the staff'],
  '?': ['incomplete', 'no verdict'],
  '-': ['none', 'not run'],
  o: ['free', 'failed, but costs no points'],
  '·': ['passed', 'passed'],
};

/** The reader's choices. The browser's history keeps them, for the way back from a student's page. */
interface View {
  words: string;
  columns: string;
  /** The column by which the rows are sorted. The tests follow the submission and the score. */
  sortedBy: number;
  isDown: boolean;
}

/** Rows are drawn as the reader scrolls towards them. A browser needs seconds for all cells of a large class. */
const ROWS_AT_ONCE = 60;

interface DrawnRow {
  row: HeatMapRow;
  line: HTMLTableRowElement;
  /** The cells, by column of the data. */
  cells: HTMLTableCellElement[];
}

/**
 * Draws the map: a table with a row per submission and a link per cell, which can be sorted, searched, and used with
 * arrow keys.
 */
export function drawHeatMap(place: HTMLElement, data: HeatMapData): void {
  const view: View = { words: '', columns: 'course', sortedBy: 0, isDown: false, ...history.state };
  const heads = data.tests.map(columnHead);
  let wanted = data.submissions;
  let rows: DrawnRow[] = [];
  const partLine = element('tr', { class: 'parts' });
  const testLine = element('tr', { class: 'tests' });
  const corner = sortHead('Submission');
  const scoreHead = sortHead('Score');
  const body = element('tbody', {});
  const widths = ['submission', 'score', ...data.tests.map(() => 'test')].map((kind) =>
    element('col', { class: kind }),
  );
  const table = element(
    'table',
    { class: 'map' },
    element('colgroup', {}, ...widths),
    element('thead', {}, partLine, testLine),
    body,
  );
  table.style.setProperty('--tests', String(data.tests.length));
  const longest = (texts: readonly string[]) => String(Math.max(0, ...texts.map(({ length }) => length)));
  table.style.setProperty('--name-chars', longest(heads.map(({ textContent }) => textContent)));
  table.style.setProperty('--student-chars', longest(data.submissions.map((row) => studentHead(row).textContent)));
  table.style.setProperty('--score-chars', longest(data.submissions.map((row) => scoreCell(row).textContent)));
  const status = element('output', { class: 'told', 'aria-live': 'polite' });
  const frame = element('div', { class: 'frame', tabindex: '-1' }, table);

  const columns = element('select', { id: 'columns', autocomplete: 'off' });
  columns.append(
    element('option', { value: 'course' }, 'as in the course'),
    element('option', { value: 'hardest' }, 'hardest first'),
  );
  const search = element('input', { id: 'search', type: 'search', autocomplete: 'off', spellcheck: 'false' });
  columns.value = view.columns;
  search.value = view.words;
  const found = element('span', { class: 'found' });
  place.append(
    element(
      'div',
      { class: 'controls' },
      element('label', {}, 'Find ', search),
      found,
      element('label', {}, 'Tests ', columns),
      legend(data.submissions),
    ),
    frame,
    status,
  );

  let order: number[] = [];
  function showColumns(): void {
    order = [...data.tests.keys()];
    partLine.replaceChildren(element('td', { colspan: '2' }));
    if (columns.value === 'hardest') {
      order.sort((a, b) => (data.tests[a]?.hardness ?? 0) - (data.tests[b]?.hardness ?? 0));
      partLine.append(element('th', { colspan: String(order.length) }, 'hardest first'));
    } else {
      for (const { id, columns: span } of data.parts) {
        partLine.append(element('th', { scope: 'colgroup', colspan: String(span), title: id }, id));
      }
    }
    testLine.replaceChildren(corner, scoreHead, ...order.map((column) => heads[column] ?? ''));
    showRows();
  }

  function showMore(count: number): void {
    const more = wanted.slice(rows.length, rows.length + count).map((row) => drawRow(row, data.tests));
    for (const { line, cells } of more) line.append(...order.map((column) => cells[column] ?? ''));
    body.append(...more.map(({ line }) => line));
    rows.push(...more);
  }

  const sorters = [corner, scoreHead, ...heads];
  function showRows(): void {
    const { sortedBy, isDown } = Object.assign(view, { words: search.value, columns: columns.value });
    history.replaceState(view, '');
    for (const head of sorters) head.removeAttribute('aria-sort');
    sorters[sortedBy]?.setAttribute('aria-sort', isDown ? 'descending' : 'ascending');
    const compare = [rowOrders.id, rowOrders.score][sortedBy] ?? rowOrders.test(sortedBy - 2);
    const words = view.words.trim();
    wanted = data.submissions
      .filter((row) => findsStudent(words, row))
      .sort((a, b) => (isDown ? -1 : 1) * compare(a, b) || rowOrders.id(a, b));
    found.textContent = words === '' ? '' : `${wanted.length} of ${data.submissions.length}`;
    rows = [];
    body.replaceChildren();
    frame.scrollTop = 0;
    showMore(ROWS_AT_ONCE);
    takeFirstCell();
  }

  function tell(target: EventTarget | null): void {
    const cell = target instanceof Element ? target.closest('td') : null;
    const drawn = cell === null ? undefined : rows.find(({ line }) => line === cell.parentElement);
    const column = drawn?.cells.indexOf(cell as HTMLTableCellElement) ?? -1;
    const test = data.tests[column];
    if (drawn === undefined || test === undefined) return;
    const { row } = drawn;
    const words = CELLS[codeAt(row, column)][1];
    const why = row.reasons[column];
    const name = test.title === '' ? test.id : `${test.id} (${test.title})`;
    status.textContent = `${row.id}, ${name}: ${words}${why === undefined ? '' : `; ${why}`}`;
  }

  sorters.forEach((head, sortedBy) => {
    head.addEventListener('click', () => {
      Object.assign(view, { sortedBy, isDown: view.sortedBy === sortedBy && !view.isDown });
      showRows();
    });
  });
  columns.addEventListener('change', showColumns);
  search.addEventListener('input', showRows);
  frame.addEventListener('scroll', () => {
    if (frame.scrollHeight - frame.scrollTop < 2 * frame.clientHeight) showMore(ROWS_AT_ONCE);
  });
  addEventListener('beforeprint', () => showMore(wanted.length));
  table.addEventListener('pointerover', ({ target }) => tell(target));
  table.addEventListener('focusin', ({ target }) => tell(target));
  const takeFirstCell = moveByArrows(table);
  showColumns();
}

function columnHead({ id, title }: HeatMapTest): HTMLTableCellElement {
  const name = id.slice(id.indexOf('/') + 1);
  const button = element(
    'button',
    { type: 'button', title: title === '' ? id : `${id}: ${title}` },
    element('span', {}, name),
  );
  return element('th', { scope: 'col', class: 'test' }, button);
}

function sortHead(name: string): HTMLTableCellElement {
  return element('th', { scope: 'col', class: name.toLowerCase() }, element('button', { type: 'button' }, name));
}

function codeAt({ id, cells }: HeatMapRow, column: number): CellCode {
  return known(cells[column], `cell ${column} in the row of ${id}`) as CellCode;
}

function studentHead({ href, label, group }: HeatMapRow): HTMLTableCellElement {
  const link = element('a', { href }, element('bdi', {}, label));
  const more =
    group === undefined ? [] : [' ', element('small', { class: 'group' }, 'group ', element('bdi', {}, group))];
  return element('th', { scope: 'row', class: 'submission' }, link, ...more);
}

function scoreCell({ status, score, scoreText, notes }: HeatMapRow): HTMLTableCellElement {
  const shown = score !== null ? (scoreText ?? String(score)) : status === 'missing' ? '–' : status;
  const labels = notes.flatMap(({ label, lines }) => [
    element('small', { class: 'noted', title: lines.join('\n') }, label),
    ' ',
  ]);
  return element('td', { class: `score ${status}` }, ...labels, element('span', { class: 'points' }, shown));
}

function drawRow(row: HeatMapRow, tests: readonly HeatMapTest[]): DrawnRow {
  const { href, notes, isAbsent } = row;
  const line = element('tr', {}, studentHead(row), scoreCell(row));
  if (isAbsent) {
    const words = notes.some(({ kind }) => kind === 'excused') ? 'nothing to grade' : 'not handed in';
    line.append(element('td', { class: 'absent', colspan: String(tests.length) }, words));
    return { row, line, cells: [] };
  }
  const cells = tests.map(({ anchor, isWithheld }, column) => {
    const code = codeAt(row, column);
    const [kind, words] = CELLS[code];
    const to = element('a', { href: `${isWithheld ? '' : href}#${anchor}`, 'aria-label': words, tabindex: '-1' }, code);
    return element('td', { class: kind }, to);
  });
  return { row, line, cells };
}

/** The codes that occur in the map, with their frequency. */
function legend(rows: readonly HeatMapRow[]): HTMLElement {
  const counts = new Map<string, number>();
  for (const { cells } of rows) for (const code of cells) counts.set(code, (counts.get(code) ?? 0) + 1);
  const list = element('ul', { class: 'legend' });
  for (const [code, [kind, words]] of Object.entries(CELLS)) {
    const count = counts.get(code);
    if (count === undefined) continue;
    const swatch = element('span', { class: `swatch ${kind}`, 'aria-hidden': 'true' }, code);
    list.append(element('li', {}, swatch, ` ${words} (${count.toLocaleString('en-US')})`));
  }
  return list;
}

const CODES = Object.keys(CELLS);

const NAME_ORDER = new Intl.Collator('en', { numeric: true });

const rowOrders = {
  /** Incomplete submissions first, since somebody has to look at them; missing ones last. */
  id: (a: HeatMapRow, b: HeatMapRow): number => URGENCY[a.status] - URGENCY[b.status] || NAME_ORDER.compare(a.id, b.id),
  /** Submissions without a score first. */
  score: (a: HeatMapRow, b: HeatMapRow): number => (a.score ?? -1) - (b.score ?? -1),
  test:
    (column: number) =>
    (a: HeatMapRow, b: HeatMapRow): number =>
      CODES.indexOf(a.cells[column] ?? '-') - CODES.indexOf(b.cells[column] ?? '-'),
};

const URGENCY: Readonly<Record<HeatMapRow['status'], number>> = { incomplete: 0, graded: 1, missing: 2 };
