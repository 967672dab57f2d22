import type { Paragraph, Rank } from '../../base/fit-screen.ts';
import { shownLine } from '../../base/shown-text.ts';
import type { Guess, Line } from '../../failures/slice/suspect.ts';

/** Names a line as `raft.go:12`. */
export type NameLine = (line: Line) => string;

const QUOTE_CHARS_MAX = 400;

/** Names lines without the folders that all files of the run share. */
export function shortNames(files: readonly string[]): NameLine {
  const folders = files[0]?.match(/[^/\\]*[/\\]/g) ?? [];
  while (!files.every((file) => file.startsWith(folders.join('')))) folders.pop();
  const shared = folders.join('');
  return ({ file, line }) => shownLine(`${file.startsWith(shared) ? file.slice(shared.length) : file}:${line}`);
}

/** A line with its outcome, and its values below. */
export function quoteOf(
  { text, note, values }: Guess,
  name: string,
  form: Omit<Paragraph, 'text'>,
  ofValues: Rank,
): Paragraph[] {
  const quote = {
    ...form,
    isWhole: true,
    text: shownLine(`${name}: ${text}${note === undefined ? '' : ` → ${note}`}`, QUOTE_CHARS_MAX),
  };
  if (values === '') return [quote];
  const head = ' '.repeat(Math.max(6, form.head.length));
  const shown = shownLine(values, QUOTE_CHARS_MAX);
  return [quote, { head, text: shown, paint: 'cyan', rank: ofValues, rowsMax: 1, under: quote }];
}
