import chalk from 'chalk';
import { remembered } from './remembered.ts';
import { firstRows, rowsOf, wrapText } from './wrap-text.ts';

const PAINTS = { bold: chalk.bold, cyan: chalk.cyan, yellow: chalk.yellow, red: chalk.red, boldRed: chalk.red.bold };

/** A paragraph that competes for the rows of a screen. It is plain data, so that it can be kept for a later command. */
export interface Paragraph {
  /** The beginning of its first row. The other rows are indented as far. */
  head: string;
  text: string;
  /** The indentation of the other rows, if it is not that of the head. */
  indent?: number;
  paint?: keyof typeof PAINTS | undefined;
  rank: Rank;
  /** Within a rank, a lower number is preferred. Absent: 0. */
  order?: number;
  /** It is cut to this many rows, unless rows are left over. */
  rowsMax?: number;
  /** True for a statement or a hint, which a window shows whole or not at all. */
  isWhole?: boolean;
  /** For the mark of an omission: the paragraphs that it stands for. It goes once all of them are shown. */
  standsFor?: readonly Paragraph[];
  /** The paragraph without which it makes no sense, such as its heading. */
  under?: Paragraph | undefined;
  /** The paragraphs that are shown whenever it is, such as the other lines of its statement. */
  together?: readonly Paragraph[];
  /** The paragraphs that its text refers to, such as those that a heading announces, and its text if none of them fits. */
  refersTo?: { rows: readonly Paragraph[]; otherwise: string } | undefined;
}

/** Paragraphs get their rows in this order. One of the rank `rest` is shown only for another one, or with `--all`. */
const RANKS = ['verdict', 'seen', 'proof', 'line', 'value', 'change', 'context', 'detail', 'rest'] as const;
export type Rank = (typeof RANKS)[number];

export function higherRank(a: Rank, b: Rank): Rank {
  return RANKS.indexOf(a) < RANKS.indexOf(b) ? a : b;
}

export interface Screen {
  /** Infinite for no limit. */
  rows: number;
  /** Undefined for a pipe. It gets the paragraphs that fit the smallest window, without breaking their lines. */
  columns: number | undefined;
}

export const SMALLEST_WINDOW = { rows: 24, columns: 80 } as const;

/** The rows that the whole of a paragraph takes. */
export function heightOf({ head, text, indent, refersTo }: Paragraph, columns: Screen['columns']): number {
  const width = columns ?? SMALLEST_WINDOW.columns;
  return Math.max(
    ...[text, refersTo?.otherwise ?? ''].map((each) => rowsOf(wrapText(head, each, width, indent), width)),
  );
}

/** The lines of the paragraphs that fit, in their given order. Among equals, later paragraphs are preferred. */
export function fitScreen(paragraphs: readonly Paragraph[], { rows, columns }: Screen): string[] {
  const fullHeightOf = remembered((paragraph: Paragraph) => heightOf(paragraph, columns));
  const leastOf = (each: Paragraph) =>
    each.isWhole && columns !== undefined && each.rank !== 'verdict'
      ? fullHeightOf(each)
      : Math.min(fullHeightOf(each), each.rowsMax ?? 2);
  const given = new Map<Paragraph, number>();
  const missing = (paragraph: Paragraph): Paragraph[] => {
    const all = new Set([paragraph]);
    for (const { under, together = [] } of all)
      for (const each of [under, ...together]) if (each && !given.has(each)) all.add(each);
    return given.has(paragraph) ? [] : [...all];
  };
  const rowsFor = (some: readonly Paragraph[]) => some.reduce((sum, each) => sum + leastOf(each), 0);
  const marks = paragraphs.filter(({ standsFor }) => standsFor !== undefined);
  let left = rows;
  for (const rank of RANKS.filter((each) => each !== 'rest' || !Number.isFinite(rows))) {
    const own = paragraphs.filter((each) => each.rank === rank).reverse();
    for (const paragraph of own.sort((a, b) => (a.order ?? 0) - (b.order ?? 0))) {
      const needed = missing(paragraph);
      const isShown = (each: Paragraph) => given.has(each) || needed.includes(each);
      const needless = marks.filter((mark) => isShown(mark) && given.get(mark) !== 0 && mark.standsFor?.every(isShown));
      const cost = rowsFor(needed) - rowsFor(needless);
      if (cost > left && rank !== 'verdict') continue;
      for (const each of needed) given.set(each, leastOf(each));
      for (const mark of needless) given.set(mark, 0);
      left -= cost;
    }
    // Whole sentences matter more than details.
    for (const [each, has] of RANKS.indexOf(rank) >= RANKS.indexOf('context') ? given : []) {
      if (has === 0 || fullHeightOf(each) - has > left) continue;
      left -= fullHeightOf(each) - has;
      given.set(each, fullHeightOf(each));
    }
  }
  return paragraphs.flatMap((paragraph) => {
    const { head, indent, refersTo, paint } = paragraph;
    const text = refersTo?.rows.every((each) => !given.has(each)) ? refersTo.otherwise : paragraph.text;
    const most = given.get(paragraph);
    if (!most) return [];
    const whole = wrapText(head, text, columns, indent);
    const isCut = rowsOf(whole, columns) > most;
    const shown = isCut
      ? firstRows(wrapText(head, text, columns && columns - 2, indent), most, columns && columns - 2)
      : whole;
    return `${head}${(paint ? PAINTS[paint] : String)(shown.slice(head.length))}${isCut ? ' …' : ''}`.split('\n');
  });
}
