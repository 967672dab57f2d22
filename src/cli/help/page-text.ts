import { join, posix } from 'node:path';
import chalk from 'chalk';
import { packagePath } from '../../base/package-path.ts';
import { shownLine } from '../../base/shown-text.ts';
import { textWidth } from '../../base/text-width.ts';
import { wrapText } from '../../base/wrap-text.ts';
import type { Topic } from './topics.ts';

/** A block of code, a heading, a table, or a paragraph or list item with all its lines. */
const BLOCK = /^ *```[\s\S]*?^ *```$|^#.*|^\|.*(?:\n\|.*)*|^.+(?:\n(?! *```| *- |\d+\. |\|).+)*/gm;
const SPAN = /`[^`]+`|!?\[((?:`[^`]+`|[^\]])+)\]\(([^)\s]+)\)|\*\*(.+?)\*\*|(?<!\w)_([^_]+)_(?!\w)/g;

/** Lays out a page for a terminal. It knows only as much Markdown as our own pages use. */
export function pageText(page: Topic, topics: readonly Topic[], columns: number): string {
  let linksToTopic = false;

  function destinationOf(address: string): string {
    if (/^\w+:/.test(address)) return ` (${address})`;
    const [file = ''] = address.split('#');
    if (file === '') return '';
    const path = posix.join(posix.dirname(page.path), file);
    const topic = topics.find((each) => each.path === path);
    if (topic === undefined && page.folder !== undefined) return ` (${shownLine(join(page.folder, file))})`;
    if (topic === undefined) return ` (${page.path.startsWith('instructions/') ? path : packagePath(path)})`;
    linksToTopic = true;
    return ` ${chalk.cyan(`[${topic.name}]`)}`;
  }

  function inline(text: string): string {
    return text.replaceAll(SPAN, (code, label?: string, address?: string, strong?: string, emphasis?: string) => {
      if (label !== undefined) return inline(label) + destinationOf(address ?? '');
      if (strong !== undefined) return chalk.bold(inline(strong));
      return emphasis === undefined ? code : chalk.italic(inline(emphasis));
    });
  }

  function blockText(block: string): string {
    const lines = block.split('\n');
    if (/^ *```/.test(block))
      return lines
        .slice(1, -1)
        .join('\n')
        .replaceAll(/^(?=.)/gm, '    ');
    if (block.startsWith('#')) return wrapText('', chalk.bold(block), columns);
    if (block.startsWith('|')) {
      const rows = lines.filter((_, at) => at !== 1).map((line) => cellsOf(line).map(inline));
      return tableText(rows, columns);
    }
    const [bullet = ''] = /^ *(?:-|\d+\.) /.exec(block) ?? [];
    return wrapText(bullet, inline(block.slice(bullet.length).replaceAll(/\n */g, ' ')), columns);
  }

  const text = page.markdown.replaceAll(BLOCK, blockText).replaceAll(/\n{3,}/g, '\n\n');
  return `${text.trim()}${linksToTopic ? '\n\nTo follow a [link], run `labs help LINK`.' : ''}`;
}

function cellsOf(row: string): string[] {
  const cells = row.split(/(?<!\\)\|/).slice(1, -1);
  return cells.map((cell) => cell.trim().replaceAll('\\|', '|').replaceAll('&lt;', '<'));
}

/** Columns if they fit. Otherwise each row is a paragraph, with its other cells below its first. */
function tableText([head = [], ...rows]: readonly string[][], columns: number): string {
  const widths = head.map((_, at) => Math.max(...[head, ...rows].map((row) => textWidth(row[at] ?? ''))) + 2);
  if (widths.reduce((sum, width) => sum + width, -2) <= columns) {
    const padded = (cell: string, at: number): string => cell + ' '.repeat((widths[at] ?? 0) - textWidth(cell));
    const aligned = (row: readonly string[]): string => row.map(padded).join('').trimEnd();
    return [chalk.dim(aligned(head)), ...rows.map(aligned)].join('\n');
  }
  const cellText = (cell: string, at: number): string => {
    if (at === 0) return wrapText('', cell, columns);
    return wrapText('    ', head[at] === 'meaning' ? cell : `${chalk.dim(`${head[at]}:`)} ${cell}`, columns);
  };
  return rows.flatMap((row) => row.flatMap((cell, at) => (cell === '' ? [] : cellText(cell, at)))).join('\n');
}
