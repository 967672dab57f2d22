import type { Paragraph, Rank } from '../../base/fit-screen.ts';
import { shownLine } from '../../base/shown-text.ts';
import type { Quote } from '../../failures/explain/quoted-lines.ts';
import type { Line } from '../../failures/slice/suspect.ts';

/** Names a line as `raft.go:12`. */
export type NameLine = (line: Line) => string;

const QUOTE_CHARS_MAX = 400;
/** A longer value, such as a whole server, would take the rows of the history. */
const VALUE_CHARS_MAX = 100;

/** Names lines without the folders that all files of the run share. */
export function shortNames(files: readonly string[]): NameLine {
  const folders = files[0]?.match(/[^/\\]*[/\\]/g) ?? [];
  while (!files.every((file) => file.startsWith(folders.join('')))) folders.pop();
  const shared = folders.join('');
  return ({ file, line }) => shownLine(`${file.startsWith(shared) ? file.slice(shared.length) : file}:${line}`);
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
