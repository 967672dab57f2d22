import { html, type Markup } from '../../../report/pages/markup.ts';
import type { BlockTree } from '../block-tree.ts';
import { type ChainCell, followersText, layOutChain } from '../chain-layout.ts';

export const CHAIN_WIDTH = 600;
const COLUMNS_MAX = 15;
const PITCH_MAX = 56;
const BLOCK = { width: 34, height: 20 };
/** A row has a line for payments above its blocks, and one for names below them. */
const ROW_HEIGHT = 54;
const CHAR_WIDTH = 7.9;

/** Draws a block chain with its forks into an SVG of the class `scene`, from y = 0 down. */
export function drawChain(tree: BlockTree): { markup: Markup; height: number } {
  const cells = layOutChain(tree, COLUMNS_MAX);
  const pitch = Math.min(PITCH_MAX, CHAIN_WIDTH / (Math.max(...cells.map(({ column }) => column)) + 1));
  const xOf = ({ column }: ChainCell) => Math.round((column + 0.5) * pitch);
  const yOf = ({ row }: ChainCell) => row * ROW_HEIGHT + 26;
  const caption = (text: string, x: number, y: number) => {
    const half = (text.length * CHAR_WIDTH) / 2 + 2;
    return html`<text class="name" x="${Math.round(Math.min(Math.max(x, half), CHAIN_WIDTH - half))}" y="${y}">${text}</text>`;
  };
  const links = cells.map(
    (cell) =>
      cell.parent && html`<path class="arrow" d="M${xOf(cell.parent)} ${yOf(cell.parent)}V${yOf(cell)}H${xOf(cell)}"/>`,
  );
  const blocks = cells.map((cell) => {
    const [x, y] = [xOf(cell), yOf(cell)];
    const kind = `block${cell.isAbandoned ? ' abandoned' : ''}${cell.isStretch ? ' stretch' : ''}`;
    const named = cell.payments.filter((words) => words.includes('→')).join(' ');
    return html`<g class="${kind}"><rect x="${x - BLOCK.width / 2}" y="${y - BLOCK.height / 2}" width="${BLOCK.width}" height="${BLOCK.height}" rx="3"/><text x="${x}" y="${y + 4}">${cell.text}</text>${named === '' ? undefined : caption(named, x, y - 14)}</g>`;
  });
  const rows = Math.max(...cells.map(({ row }) => row)) + 1;
  const captions = Array.from({ length: rows }, (_, row) => {
    const own = cells.filter((cell) => cell.row === row);
    const last = own.at(-1);
    return last && caption(rowWords(own), xOf(last), yOf(last) + 24);
  });
  return { markup: html`${links}${blocks}${captions}`, height: rows * ROW_HEIGHT };
}

/** Who follows a branch, or how many payments were abandoned with it. */
function rowWords(cells: readonly ChainCell[]): string {
  const followers = followersText(cells);
  if (followers !== '') return followers;
  if (!cells.some(({ isAbandoned }) => isAbandoned)) return 'a tie';
  const { length } = cells.flatMap(({ payments }) => payments);
  return length > 1 ? `abandoned, with ${length} payments` : 'abandoned';
}
