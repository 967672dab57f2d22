import { normalize, resolve, sep } from 'node:path';
import type { Paragraph, Rank } from '../../base/fit-screen.ts';
import { shownLine } from '../../base/shown-text.ts';
import type { FullExplanation } from '../../failures/explain/explain-run.ts';
import { besideStall } from '../../failures/explain/stall-of.ts';
import { GUESSES_MAX, type Suspect } from '../../failures/slice/suspect.ts';
import type { ProvedPlace } from '../../testkit/lab-test/root-cause.ts';

export type Line = Pick<Suspect, 'file' | 'line'>;

/** Names a line as `raft.go:12`. */
export type NameLine = (line: Line) => string;

const QUOTE_CHARS_MAX = 400;
/** A longer value, such as a whole server, would take the rows of the history. */
const VALUE_CHARS_MAX = 100;

export function isSameLine(a: Line | undefined, b: Line | undefined): boolean {
  return a !== undefined && a.file === b?.file && a.line === b.line;
}

/** Names lines without the folders that all files of the run share. */
export function shortNames(files: readonly string[]): NameLine {
  const folders = files[0]?.match(/[^/\\]*[/\\]/g) ?? [];
  while (!files.every((file) => file.startsWith(folders.join('')))) folders.pop();
  const shared = folders.join('');
  return ({ file, line }) => shownLine(`${file.startsWith(shared) ? file.slice(shared.length) : file}:${line}`);
}

/** `isLater`: its values are those of a step after the mistake. */
export type Quote = Suspect & { isLater?: boolean };

/** The lines that are quoted with their values. */
export interface QuotedLines {
  /** The proved place, with its path in the submission. */
  place?: ProvedPlace | undefined;
  /** Absent if nothing, or only a function, is proved wrong. */
  proved?: Quote | undefined;
  guesses: readonly Quote[];
}

/**
 * The statement at the proved place, and the first suspects that neither it nor the history shows already.
 *
 * @param most the value of `--lines`, which leaves no suspect out.
 */
export function quotedLines(full: FullExplanation, place: ProvedPlace | undefined, most?: number): QuotedLines {
  const { code, history, explanation, failure } = full;
  if (code === undefined) return { guesses: [] };
  const mistake = explanation.keyEvents.findLast(({ role }) => role === 'mistake');
  const suspects = full.suspects.map((each): Quote => ({ ...each, isLater: each.event > (mistake ?? each).event }));
  const stmtAt = (line: Line) => code.stmtOf(code.code.statements.find((each) => isSameLine(each, line)));
  // A place has a path from the current folder.
  const [own] = Object.keys(code.code.sources)
    .sort((a, b) => b.length - a.length)
    .flatMap((file) => (place && resolve(place.file).endsWith(sep + normalize(file)) ? { ...place, file } : []));
  const at = own?.function === undefined ? own : undefined;
  const stmt = at && stmtAt(at);
  const same = suspects.filter((each) => isSameLine(each, at) || (stmt !== undefined && stmtAt(each) === stmt));
  const event = explanation.decisiveEvents[0] ?? failure?.event ?? 0;
  const proved = at && { event, values: [], ...same[0], ...at, text: code.textOf(at) };
  // A finding says more than a row of the history.
  const isInHistory = (each: Suspect) =>
    each.note === undefined && history?.rows.some((row) => isSameLine(row.place, each));
  const others = suspects.filter((each) => most !== undefined || !(same.includes(each) || isInHistory(each)));
  const usual = besideStall(others.slice(0, GUESSES_MAX), full.stall);
  return { place: own ?? place, proved, guesses: most === undefined ? usual : others.slice(0, most) };
}

/** A line with its outcome, and its values below. */
export function quoteOf(suspect: Quote, name: string, form: Omit<Paragraph, 'text'>, ofValues: Rank): Paragraph[] {
  const { text, note, event, isLater } = suspect;
  const values = suspect.values.filter((value, place) => place === 0 || value.length <= VALUE_CHARS_MAX);
  const quote = {
    ...form,
    isWhole: true,
    text: shownLine(`${name}: ${text}${note === undefined ? '' : ` → ${note}`}`, QUOTE_CHARS_MAX),
  };
  if (values.length === 0) return [quote];
  const head = ' '.repeat(Math.max(6, form.head.length));
  return [
    quote,
    {
      head,
      text: shownLine(`${isLater ? `later, in #${event}: ` : ''}${values.join(', ')}`, QUOTE_CHARS_MAX),
      paint: 'cyan',
      rank: ofValues,
      rowsMax: 1,
      under: quote,
    },
  ];
}
