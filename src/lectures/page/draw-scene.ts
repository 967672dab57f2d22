import { html, type Markup } from '../../report/pages/markup.ts';
import { timeText } from '../compare/figures.ts';
import { drawChain } from '../compare/page/draw-chain.ts';
import { type Lane, type Row, type Scene, wordsOf } from '../scene/scene.ts';
import { CHAR_WIDTH, charsIn, cut, LINE_HEIGHT, ROW_HEIGHT, WIDTH, wrapped } from './geometry.ts';

/** A picture with few rows spreads them over this height, but no further apart than {@link PITCH_MAX}. */
const HEIGHT = 480;
const PITCH_MAX = 36;
const TEXT_CHARS_MAX = charsIn(WIDTH - 12);

/** Draws a run with time going down. Every row has a line of its own, so no text can cover another. */
export function drawScene({ lanes, rows, chain }: Scene): Markup {
  const laneWidth = WIDTH / lanes.length;
  const xOf = (lane: string | undefined) =>
    lane === undefined ? WIDTH / 2 : Math.round((lanes.findIndex(({ name }) => name === lane) + 0.5) * laneWidth);
  const names = lanes.map(({ name }) => wrapped(name, charsIn(laneWidth - 4)));
  const top = Math.max(1, ...names.map((lines) => lines.length)) * LINE_HEIGHT + 6;
  const states = chain === undefined ? drawStates(lanes) : drawChain(chain);
  const texts = rows.map(linesOf);
  const extraAbove = (row: number) => (texts.slice(0, row).flat().length - row) * LINE_HEIGHT;
  const room = Math.floor((HEIGHT - top - states.height - extraAbove(rows.length)) / rows.length);
  const pitch = Math.min(Math.max(room, ROW_HEIGHT), PITCH_MAX);
  const bottom = top + rows.length * pitch + extraAbove(rows.length) + 6;
  const heads = lanes.map(({ name }, i) => {
    const lines = names[i]?.map(
      (line, row) => html`<text class="name" x="${xOf(name)}" y="${(row + 1) * LINE_HEIGHT - 2}">${line}</text>`,
    );
    return html`${lines}<path class="lane" d="M${xOf(name)} ${top - 2}V${bottom}"/>`;
  });
  const drawn = rows.map((row, i) => {
    const lines = texts[i] ?? [];
    const height = ROW_HEIGHT + (lines.length - 1) * LINE_HEIGHT;
    const band = row.decides
      ? html`<rect class="decides" x="1" width="${WIDTH - 2}" height="${height}" rx="4"/>`
      : undefined;
    const shape =
      row.to === undefined ? drawLabel(lines, xOf(row.lane)) : drawArrow(row, lines, [xOf(row.lane), xOf(row.to)]);
    return html`<g class="${row.kind}" transform="translate(0 ${top + i * pitch + extraAbove(i)})"><title>${sentenceOf(row)}</title>${band}${shape}</g>`;
  });
  return html`<svg class="scene" viewBox="0 0 ${WIDTH} ${bottom + states.height + 2}" preserveAspectRatio="xMidYMin">${heads}${drawn}<g transform="translate(0 ${bottom})">${states.markup}</g></svg>`;
}

/** A row in full, for a tooltip and for screen readers. */
function sentenceOf({ atMs, lane, to, text, fate, change }: Row): string {
  return [`after ${timeText(atMs)}`, to === undefined ? lane : `${lane} to ${to}`, text, fate, change]
    .filter(Boolean)
    .join(', ');
}

/** The middle of a text that stays within the picture, as near to `x` as it can. */
function middleOf(text: string, x: number): number {
  const half = (text.length * CHAR_WIDTH) / 2 + 5;
  return Math.round(Math.min(Math.max(x, half), WIDTH - half));
}

/** The text of a row. The deciding step, a result and a note may take a second line before they are cut. */
function linesOf(row: Row): string[] {
  const text = row.to === undefined && row.lane !== undefined ? `${row.lane}: ${row.text}` : wordsOf(row);
  if (!row.decides && row.kind !== 'result' && row.kind !== 'note') return [cut(text, TEXT_CHARS_MAX)];
  const [first = '', ...rest] = wrapped(text, TEXT_CHARS_MAX);
  return rest.length === 0 ? [first] : [first, cut(rest.join(' '), TEXT_CHARS_MAX)];
}

function drawLabel(lines: readonly string[], laneX: number): Markup {
  const longest = lines.reduce((a, b) => (b.length > a.length ? b : a));
  const [x, width] = [middleOf(longest, laneX), Math.round(longest.length * CHAR_WIDTH) + 8];
  const height = ROW_HEIGHT - 4 + (lines.length - 1) * LINE_HEIGHT;
  const texts = lines.map((line, i) => html`<text x="${x}" y="${16 + i * LINE_HEIGHT}">${line}</text>`);
  return html`<rect class="label" x="${x - width / 2}" y="2" width="${width}" height="${height}" rx="4"/>${texts}`;
}

function drawArrow({ fate }: Row, lines: readonly string[], [fromX, toX]: readonly [number, number]): Markup {
  const sign = Math.sign(toX - fromX);
  const endX = fate === 'lost' || fate === 'on its way' ? toX - 24 * sign : toX;
  const tip = fate === 'lost' ? 'm-3-3l6 6m0-6l-6 6' : `m${-7 * sign} -3l${7 * sign} 3l${-7 * sign} 3`;
  const texts = lines.map((line, i) => {
    const isWithinEffect = lines.slice(0, i).some((above) => above.includes('⇒'));
    const at = isWithinEffect ? 0 : line.includes('⇒') ? line.indexOf('⇒') : line.length;
    return html`<text class="over" x="${middleOf(line, (fromX + toX) / 2)}" y="${13 + i * LINE_HEIGHT}">${line.slice(0, at)}<tspan>${line.slice(at)}</tspan></text>`;
  });
  const y = 19 + (lines.length - 1) * LINE_HEIGHT;
  return html`<path class="arrow${fate === undefined ? '' : ' unusual'}" d="M${fromX} ${y}H${endX}${tip}"/>${texts}`;
}

const LINES_MAX = 6;
/** A line of a state that is a log, with the term of every entry. */
const LOG = /^log((?: \d+)*)$/;
const BETWEEN_VARIABLES = /, (?=\S+ = )/;
const CELL = 18;
const CELLS_MAX = 14;
const TERM_COLOURS = 6;
const NAME_WIDTH = 36;

/** A part of a picture, drawn from y = 0 down. */
interface Drawn {
  markup: Markup;
  height: number;
}

/** The state of every lane at the end of the run. Logs stand below each other, as in Raft's figures. */
function drawStates(lanes: readonly Lane[]): Drawn {
  const withLogs = lanes.filter(({ state }) => state.some((line) => LOG.test(line)));
  return withLogs.length > 0 ? drawLogs(withLogs) : drawBoxes(lanes);
}

function drawBoxes(lanes: readonly Lane[]): Drawn {
  const width = WIDTH / lanes.length;
  const texts = lanes.map(({ state, isDown }) => {
    const chars = charsIn(width - 6);
    const lines = [...(isDown ? ['down'] : []), ...state]
      .flatMap((line) => (line.length > chars ? line.split(BETWEEN_VARIABLES) : line))
      .flatMap((line) => wrapped(line, chars));
    return lines.length > LINES_MAX ? [...lines.slice(0, LINES_MAX - 1), '…'] : lines;
  });
  const heightOf = (lines: readonly string[]) => lines.length * LINE_HEIGHT + 6;
  const boxes = texts.map((lines, i) => {
    if (lines.length === 0) return undefined;
    const drawn = lines.map(
      (line, row) => html`<text x="${(i + 0.5) * width}" y="${(row + 1) * LINE_HEIGHT - 1}">${line}</text>`,
    );
    return html`<g class="${lanes[i]?.isDown ? 'down' : 'box'}"><rect x="${i * width + 2}" width="${width - 4}" height="${heightOf(lines)}" rx="4"/>${drawn}</g>`;
  });
  return { markup: html`${boxes}`, height: Math.max(0, ...texts.map(heightOf)) };
}

function drawLogs(lanes: readonly Lane[]): Drawn {
  const logs = lanes.map(({ state }) => state.flatMap((line) => LOG.exec(line)?.[1]?.split(' ').slice(1) ?? []));
  const restX = NAME_WIDTH + CELL * Math.min(CELLS_MAX, Math.max(...logs.map((log) => log.length))) + 10;
  const rows = lanes.map(({ name, state, isDown }, i) => {
    const log = logs[i] ?? [];
    const cells = (log.length > CELLS_MAX ? [...log.slice(0, CELLS_MAX - 1), '…'] : log).map((term, index) => {
      const x = NAME_WIDTH + index * CELL;
      return html`<rect class="term-${Number(term) % TERM_COLOURS || 0}" x="${x}" width="${CELL - 1}" height="${CELL - 1}"/><text x="${x + CELL / 2}" y="13">${term}</text>`;
    });
    const rest = [...(isDown ? ['down'] : []), ...state.filter((line) => !LOG.test(line))].join(', ');
    return html`<g transform="translate(0 ${i * CELL})"><text class="name" x="${NAME_WIDTH / 2}" y="13">${cut(name, charsIn(NAME_WIDTH))}</text>${cells}<text class="left" x="${restX}" y="13">${cut(rest, charsIn(WIDTH - restX))}</text></g>`;
  });
  return { markup: html`${rows}`, height: lanes.length * CELL };
}
