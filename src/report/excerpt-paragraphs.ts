import type { ChalkInstance } from 'chalk';
import type { Paragraph } from '../base/fit-screen.ts';
import { textWidth } from '../base/text-width.ts';
import { cutTo, rowsOf, wrapText } from '../base/wrap-text.ts';
import { certaintyWords } from '../testkit/lab-test/certainty.ts';
import { describeValue, type Excerpt, type ExcerptLine, type ExpressionValue } from '../testkit/lab-test/excerpt.ts';
import type { FactTable, ProvedPlace } from '../testkit/lab-test/root-cause.ts';

export interface ExcerptSetting {
  paint: ChalkInstance;
  columns: number | undefined;
  /** The place in the heading. */
  place: ProvedPlace | undefined;
  /** True if a rule shows that the mistake is in the first excerpt. Its lines then come before the other excerpts. */
  isMistakeKnown: boolean;
  /** True to name the file of the first excerpt even if it is that of the place. */
  titlesAll?: boolean;
}

/** A row of an excerpt. Without a role, it is something that the excerpt is about, or a title. */
export interface CodeParagraph extends Paragraph {
  role?: 'values' | 'around' | 'table' | undefined;
  /** True for the main line of an excerpt. */
  isMain?: boolean;
  /** True for a line that ran together with its subject. */
  hasRun?: boolean;
  /** True for what only surrounds the evidence. A short error has room for it. */
  isSurplus?: boolean;
}

/** A pipe has no width, but a note should stay near its line. */
const PIPE_COLUMNS = 140;

/**
 * The orders in which the parts of an excerpt get rows, counted from that of its main line. A line around a subject adds its
 * distance. What led to a subject is above it, so those lines come first.
 */
const ORDER = {
  table: 0.25,
  laterTable: 1.5,
  shortTable: 2.9,
  values: 0.5,
  subject: 1,
  context: 3,
  blank: 2,
  around: 1,
  above: 1,
  below: 1.75,
  valuesAround: 2.5,
} as const;

/** The lines around the first excerpt's subjects are evidence up to this order. */
const NEAR_ORDER = 4;
/** A guess after so many excerpts is no evidence. */
const EARLY_GUESSES = 2;

/** Beside a known mistake, a table of this size says more than the second line around a subject. */
const SHORT_TABLE_ROWS = 5;

/** A taller table may not fit a small window, so it does without its events if these would add rows. */
const TABLE_ROWS_MAX = 12;

/** If the mistake is known, the lines around it come before the history of its values. */
const LATER = 5;
/** The main line of every excerpt has about this order at most, so that a pipe gets all of them. */
export const LAST_START = 8;

/** The paragraphs of some excerpts. A line is shown only with all lines between it and a subject. */
export function excerptParagraphs(
  excerpts: readonly Excerpt[],
  setting: ExcerptSetting,
  table?: FactTable,
): CodeParagraph[] {
  const width = String(Math.max(...excerpts.flatMap(({ lines }) => lines.map(({ line }) => line)))).length;
  const isCompact = table !== undefined && !setting.isMistakeKnown;
  const quoted = excerpts.map((excerpt, at) => {
    const earlier = excerpts.slice(0, at);
    // An excerpt without a sentence goes on with the same step.
    const isLater = setting.isMistakeKnown && at > 0 && excerpt.lead !== undefined && !excerpt.isOtherSide;
    const start = Math.min((isCompact ? 1.4 : 2) * at + (isLater ? LATER : 0), LAST_START + at / 100);
    const context = earlier.some((each) => each.context === excerpt.context) ? undefined : excerpt.context;
    const paragraphs = paragraphsOf(
      { ...excerpt, context, lines: newLines(excerpt, earlier) },
      { ...setting, width, start, isCompact },
    );
    const isLateGuess = excerpt.certainty === 'guess' && at >= EARLY_GUESSES;
    const evidence = isLateGuess ? new Set() : evidenceIn(paragraphs, start + (at === 0 ? NEAR_ORDER : 0), at === 0);
    for (const each of paragraphs) each.isSurplus = !evidence.has(each);
    return paragraphs;
  });
  if (table === undefined) return quoted.flat();
  const besideMistake = table.rows.length <= SHORT_TABLE_ROWS ? ORDER.shortTable : LAST_START;
  const order = setting.isMistakeKnown ? besideMistake : table.position === 0 ? ORDER.table : ORDER.laterTable;
  return quoted.toSpliced(table.position, 0, tableParagraphs(table, order, setting.columns)).flat();
}

/**
 * The rows of an excerpt that are not just its surroundings, with all rows on the way to them.
 *
 * @param withRunLines true to count every line that has run. The mistake is often in a condition well above the subject.
 */
function evidenceIn(paragraphs: readonly CodeParagraph[], nearOrder: number, withRunLines: boolean): Set<Paragraph> {
  const isEvidence = ({ role, order = 0, hasRun }: CodeParagraph) =>
    role !== 'around' || order <= nearOrder || (withRunLines && hasRun);
  const evidence = new Set<Paragraph>(paragraphs.filter(isEvidence));
  // The mark of an omission would take the row of a single line.
  for (const { under, together = [], standsFor } of evidence)
    for (const each of [under, ...together, ...(standsFor?.length === 1 ? standsFor : [])])
      if (each) evidence.add(each);
  return evidence;
}

/** A history with a gap would mislead, so a table is shown whole or not at all. Only a story may lose its beginning. */
function tableParagraphs(
  { title, rows, isStory }: FactTable,
  order: number,
  columns: number | undefined,
): CodeParagraph[] {
  const width = Math.max(...rows.map(({ who }) => who.length));
  const digits = Math.max(...rows.map(({ event }) => String(event).length));
  const plain = rows.map(({ who, text }) => `${who.padEnd(width)}  ${text}`);
  const numbered = rows.map(({ event }, at) => `#${String(event).padEnd(digits)} ${plain[at]}`);
  const heightOf = (texts: readonly string[]) =>
    rowsOf(texts.map((text) => wrapText('  ', text, columns, 4)).join('\n'));
  const hasRoom = heightOf(numbered) <= Math.max(TABLE_ROWS_MAX, heightOf(plain));
  const together: CodeParagraph[] = [];
  const paragraph = (head: string, text: string): CodeParagraph => ({
    head,
    text,
    indent: 4,
    rank: 'proof',
    order,
    rowsMax: 3,
    role: 'table',
    together,
  });
  const heading = paragraph('', `${title}:`);
  const lines = (hasRoom || isStory ? numbered : plain).map((text) => paragraph('  ', text));
  const optional = isStory ? lines.slice(0, -1) : [];
  for (const [at, line] of optional.entries()) line.under = lines[at + 1];
  const omission = optional.length === 0 ? [] : [{ ...paragraph('  ', '...'), standsFor: optional }];
  together.push(heading, ...omission, ...lines.slice(optional.length));
  return [{ head: '', text: '', rank: 'proof', order: LAST_START, under: heading }, heading, ...omission, ...lines];
}

/** `raft.go:41, in vote (a guess)` */
function excerptTitle(excerpt: Omit<Excerpt, 'context'>): string {
  const doubt = certaintyWords('code', excerpt);
  return `${excerpt.file}:${excerpt.line}${excerpt.function ? `, in ${excerpt.function}` : ''}${doubt && ` (${doubt})`}`;
}

/** Two excerpts of one function may overlap. The later one then ends where the earlier one's subjects begin. */
function newLines({ file, line: main, lines }: Excerpt, earlier: readonly Excerpt[]): ExcerptLine[] {
  const taken = earlier.flatMap((each) => (each.file === file ? each.lines.filter(({ isSubject }) => isSubject) : []));
  const isBeyond = (line: number) =>
    taken.some((each) => (line - each.line) * (main - each.line) < 0 || line === each.line);
  const isKept = ({ line, isSubject }: ExcerptLine) => isSubject || !isBeyond(line);
  const all = statementsIn(lines, (line) => line);
  const isWanted = (statement: ExcerptLine[]) =>
    statement.every(isKept) || statement.some(({ isSubject }) => isSubject);
  return all.slice(all.findIndex(isWanted), all.findLastIndex(isWanted) + 1).flat();
}

function statementsIn<Row>(rows: readonly Row[], lineOf: (row: Row) => ExcerptLine): Row[][] {
  const starts = rows.flatMap((row, at) => (at > 0 && lineOf(row).continues ? [] : at));
  return starts.map((start, at) => rows.slice(start, starts[at + 1]));
}

/** A statement around a subject gets its rows when its farthest line is due, and that of a subject with the subject. */
function keepStatementsWhole(rows: readonly { line: ExcerptLine; own: Paragraph }[]): void {
  for (const statement of statementsIn(rows, ({ line }) => line)) {
    const together = statement.map(({ own }) => own);
    const choose = statement.some(({ line }) => line.isSubject) ? Math.min : Math.max;
    const order = choose(...together.map((each) => each.order ?? 0));
    for (const each of together) Object.assign(each, { together, order });
  }
}

function paragraphsOf(
  excerpt: Omit<Excerpt, 'context'> & { context: string | undefined },
  setting: ExcerptSetting & { width: number; start: number; isCompact: boolean },
): CodeParagraph[] {
  const { paint, columns = PIPE_COLUMNS, place, isMistakeKnown, titlesAll, width, start, isCompact } = setting;
  const { lead, file, line: main, lines, context } = excerpt;
  const paragraph = (text: string, order: number, under?: Paragraph, head = ''): CodeParagraph => ({
    head,
    text,
    rank: 'proof',
    order: start + order,
    rowsMax: head === '' ? text.split('\n').length : 3,
    under,
  });
  const isOfHeading = start === 0 && file === place?.file && lines.some(({ line }) => line === place.line);
  // These come with the main line, or not at all.
  const above = (text: string, under?: Paragraph, head = ''): Paragraph => ({
    head,
    text,
    rank: 'rest',
    rowsMax: 3,
    under,
  });
  const blank = isCompact ? paragraph('', LAST_START) : start === 0 ? paragraph('', ORDER.blank) : above('');
  const sentence = lead === undefined || isCompact ? undefined : above(`${lead}:`, blank);
  const name = paint.dim(excerptTitle(excerpt));
  const needsNoName = isOfHeading && !titlesAll && excerpt.certainty === 'proved';
  const usualTitle = needsNoName ? sentence : above(name, sentence ?? blank, '  ');
  // A table leaves few rows, so the sentence then shares that of the title.
  const title = isCompact
    ? above(lead === undefined ? name : `${name}: ${lead.replace(/^[A-Z](?=[a-z]* )/, (first) => first.toLowerCase())}`)
    : usualTitle;
  const gutter = (mark: string, number: number | '') => paint.dim(`${mark} ${String(number).padStart(width)} │ `);
  const rows = lines.map((line) => {
    const isPlace = isOfHeading && line.line === place.line;
    const { code, values } = codeRows(line, { paint, room: columns - width - 5, isPlace, isMain: line.line === main });
    const text = code.map((row, at) => (at === 0 ? gutter(isPlace ? '>' : ' ', line.line) : gutter(' ', '')) + row);
    return {
      line,
      own: paragraph(text.join('\n'), 0, title),
      values: values.map((row) => gutter(' ', '') + row).join('\n'),
    };
  });
  const subjects = [...rows.keys()].filter((at) => rows[at]?.line.isSubject);
  const mainRow = rows.find(({ line }) => line.line === main)?.own;
  const mainAt = rows.findIndex(({ own }) => own === mainRow);
  // Lines are shown outwards from each subject, so any that are left out lie halfway between two subjects.
  const gaps = subjects.slice(1).map((lower, place) => {
    const upper = subjects[place] ?? 0;
    const [inner, outer] = lower <= mainAt ? [lower, upper] : [upper, lower];
    const standsFor = rows.slice(upper + 1, lower).map(({ own }) => own);
    const mark: Paragraph = { ...above(paint.dim('...'.padStart(width + 2)), rows[inner]?.own), standsFor };
    return { outer, after: (upper + lower) >> 1, mark };
  });
  const ofSubjects = statementsIn(lines, (line) => line)
    .filter((each) => each.some(({ isSubject }) => isSubject))
    .flat();
  const code = rows.flatMap(({ line, own, values }, at) => {
    const [nearest = at] = subjects.toSorted((a, b) => Math.abs(a - at) - Math.abs(b - at));
    const way = at < nearest ? lines.slice(at, nearest) : lines.slice(nearest + 1, at + 1);
    // Above a brace is a block that has ended, and is rarely worth its rows.
    const braces = at < nearest ? way.filter(({ text }) => text.trim() === '}').length : 0;
    const distance = (way.length + braces / 2) * (at < nearest ? ORDER.above : ORDER.below);
    const ofSubject = rows[nearest]?.own === mainRow ? 0 : ORDER.subject;
    const isAround = !ofSubjects.includes(line);
    // A closing brace is no reason to begin an excerpt there.
    const isBare = at < (subjects[0] ?? 0) && line.text.trim() === '}';
    const order = ofSubject + (isAround ? ORDER.around + distance + (isBare ? ORDER.above : 0) : 0);
    own.order = start + order;
    if (isAround) Object.assign(own, { role: 'around', hasRun: line.hasRun === true || line.note !== undefined });
    if (own !== mainRow)
      own.under =
        at === nearest ? gaps.find(({ outer }) => outer === at)?.mark : rows[at + Math.sign(nearest - at)]?.own;
    const valuesOrder = order + (isAround ? ORDER.valuesAround * values.split('\n').length : ORDER.values);
    const marks = gaps.flatMap(({ after, mark }) => (after === at ? mark : []));
    return [
      own,
      ...(values === '' ? [] : [{ ...paragraph(values, valuesOrder, own), role: own.role ?? 'values' }]),
      ...marks,
    ];
  });
  keepStatementsWhole(rows);
  if (mainRow) mainRow.isMain = true;
  if (isCompact) blank.under = mainRow;
  const contextOrder = start === 0 && isMistakeKnown ? 3 * ORDER.context : start === 0 ? ORDER.context : ORDER.subject;
  return [
    blank,
    ...new Set([sentence ?? [], title ?? []].flat()),
    ...code,
    ...(context === undefined ? [] : [{ ...paragraph(context, contextOrder, mainRow, '  '), role: 'values' as const }]),
  ];
}

/** The way in which a line of source is drawn. */
export interface CodeStyle {
  paint: ChalkInstance;
  /** The columns to the right of the line numbers. */
  room: number;
  /** True for the line in a heading. */
  isPlace: boolean;
  /** True for the main line of an excerpt, whose values always stand below it. */
  isMain: boolean;
}

const VALUE_ROWS_MAX = 2;

/** The rows of a line with its note, and those of its values unless they fit beside it. Nothing is cut in the middle. */
function codeRows(line: ExcerptLine, style: CodeStyle): { code: string[]; values: string[] } {
  const { paint, room, isMain } = style;
  const { text, note, values: read = [], isSubject, hasRun } = line;
  const colour = isSubject ? paint.bold : hasRun ? String : paint.dim;
  const indentation = text.slice(0, Math.min(text.length - text.trimStart().length, room >> 1));
  const rows = within(indentation, text.trimStart(), room);
  const values = read.filter(
    (_, at) => at === 0 || within(indentation, listOf(read.slice(0, at + 1)), room).length <= VALUE_ROWS_MAX,
  );
  const last = rows.at(-1) ?? '';
  const fits = (words: string) => textWidth(`${last}  ${words}`) <= room;
  const noted = note === undefined ? '' : `→ ${note}`;
  const all = values.length === 0 ? noted : `${noted === '' ? '→' : `${noted}:`} ${listOf(values)}`;
  const code = rows.map((row) => colour(row));
  const beside = (words: string) =>
    words === '' ? code : [...code.slice(0, -1), `${code.at(-1)}  ${paint.cyan(words)}`];
  const below = (words: string, tint = paint.cyan) => within(indentation, words, room).map((row) => tint(row));
  if (all === '' || (fits(all) && !(isMain && values.length > 0))) return { code: beside(all), values: [] };
  if (noted !== '' && !fits(noted))
    return isSubject ? { code: [...code, ...below(all)], values: [] } : { code, values: below(all) };
  const tint = style.isPlace ? paint.red : paint.cyan;
  const label = labelUnder(last, values, style);
  return { code: beside(noted), values: label === undefined ? below(listOf(values), tint) : [tint(label)] };
}

/** `──── 0, with peer = 4`, under the first expression. Undefined if the row lacks it, or if not all values fit. */
function labelUnder(row: string, values: readonly ExpressionValue[], { room, isPlace }: CodeStyle): string | undefined {
  const [first, ...others] = values;
  const at = first ? positionOf(first.expression, row) : -1;
  if (first === undefined || at < 0) return undefined;
  const underline = ' '.repeat(textWidth(row.slice(0, at))) + (isPlace ? '^' : '─').repeat(textWidth(first.expression));
  const value = first.isAssigned || first.isOld ? describeValue({ ...first, expression: '' }).trim() : first.value;
  const label = `${underline} ${value}${others.length > 0 ? `${others.some(isComparison) ? ';' : ', with'} ${listOf(others)}` : ''}`;
  return textWidth(label) <= room ? label : undefined;
}

/** Finds an expression as a whole: `term` is neither in `args.term` nor in `terms`. */
function positionOf(expression: string, row: string): number {
  for (let at = row.indexOf(expression); at >= 0; at = row.indexOf(expression, at + 1))
    if (!/[\w.$#]/.test(row[at - 1] ?? '') && !/[\w$]/.test(row[at + expression.length] ?? '')) return at;
  return -1;
}

function isComparison({ expression }: ExpressionValue): boolean {
  return / [=!<>]/.test(expression);
}

function listOf(values: readonly ExpressionValue[]): string {
  return values.map(describeValue).join(', ');
}

/** A text in rows. A word that is longer than a row goes on in the next one. */
function within(indentation: string, text: string, room: number): string[] {
  const split = (row: string): string[] => {
    const head = cutTo(row, room);
    return head === row || head === '' ? [row] : [head, ...split(row.slice(head.length))];
  };
  const whole = indentation + text;
  return textWidth(whole) <= room
    ? [whole]
    : wrapText(indentation, text, room, indentation.length + 4)
        .split('\n')
        .flatMap(split);
}
