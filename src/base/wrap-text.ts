import { textWidth } from './text-width.ts';

/** Fewest characters of text in a line, however narrow the window is. */
const ROOM_MIN = 20;

// biome-ignore lint/suspicious/noControlCharactersInRegex: a colour begins with one
const COLOURS = /\u001b\[[\d;]*m/g;

/** A word with the spaces before it. */
const WORD = / *[^ ]+/g;
/** The same, but code in backticks and a command with its arguments count as one word each. */
const PHRASE = / *(?:`[^`]{1,200}`|\b(?:npx )?labs [a-z-]+(?: (?:-[^ ]+|[^ ]{0,80}[\d/][^ ]*))*|[^ ])+/g;
/** A word of a shell, or an option with its value. */
const ARGUMENT = / *(?:--[\w-]+ (?!-))?(?:\\.|'[^']*'|"[^"]*"|[^ ])+/g;
/** The label before a command that has the rest of its line to itself. */
const BEFORE_COMMAND = /^(?: *(?:next:|or:|replay:?|\$))? +(?=(?:npx )?labs |node .*labs\.js)/;

/**
 * Breaks a text between words so that it fits a window. A word that is longer than a line stays whole. A command within
 * a sentence moves to the next line as a whole.
 *
 * @param head the beginning of the first line. All other lines are indented by `indent` spaces.
 * @param columns the width of the window; undefined: only the text's own line ends break it.
 */
export function wrapText(
  head: string,
  text: string,
  columns: number | undefined,
  indent: number = textWidth(head),
): string {
  const room = Math.max(ROOM_MIN, (columns ?? Number.POSITIVE_INFINITY) - indent);
  const lines = text
    .split('\n')
    .flatMap((line) => (textWidth(line) <= room ? line : filled(wordsOf(line, room), room)));
  return head + lines.join(`\n${' '.repeat(indent)}`);
}

/**
 * Fits finished output into a window. A line that fits is unchanged. Any other continues below its own indentation, or
 * below its last column. A line that is a command can still be pasted into a shell.
 */
export function layOut(text: string, columns: number | undefined): string {
  if (columns === undefined) return text;
  const fitted = (line: string) => {
    if (textWidth(line) <= columns) return line;
    const plain = line.replace(COLOURS, '');
    const label = BEFORE_COMMAND.exec(plain)?.[0];
    if (label !== undefined) return commandLines(line, label.length, columns);
    const indent = /^.* {2}(?=[^ ])|^[a-z]+: /.exec(plain.slice(0, columns / 2))?.[0].length ?? 0;
    return filled(wordsOf(line, columns - indent), columns, indent).join('\n');
  };
  return text.split('\n').map(fitted).join('\n');
}

/** The rows that a text takes in a window, which breaks any line that is too long. */
export function rowsOf(text: string, columns: number = Number.POSITIVE_INFINITY): number {
  return text.split('\n').reduce((sum, line) => sum + Math.max(1, Math.ceil(textWidth(line) / columns)), 0);
}

/** The beginning of a text that takes at most so many rows. */
export function firstRows(text: string, rows: number, columns: number = Number.POSITIVE_INFINITY): string {
  const [line = '', ...rest] = text.split('\n');
  const left = rows - rowsOf(line, columns);
  if (left < 0) return cutTo(line.replace(COLOURS, ''), rows * columns);
  return left === 0 || rest.length === 0 ? line : `${line}\n${firstRows(rest.join('\n'), left, columns)}`;
}

/** The longest beginning of a line without colours that has at most this width. */
export function cutTo(line: string, width: number): string {
  const characters = [...line].slice(0, width);
  for (let excess = textWidth(characters.join('')) - width; excess > 0;) excess -= textWidth(characters.pop() ?? ' ');
  return characters.join('');
}

/** The comment of a long command goes below it. */
function commandLines(line: string, indent: number, columns: number): string {
  const words: string[] = line.match(ARGUMENT) ?? [];
  const mark = words.findIndex((word) => word.replace(COLOURS, '').trim() === '#');
  const purpose = mark < 0 ? [] : words.splice(mark);
  const comment = filled(purpose, columns - indent - 2).flatMap((part, at) =>
    part === '' ? [] : `${' '.repeat(indent)}${at === 0 ? '' : '# '}${part.trimStart()}`,
  );
  // The shells of Windows have no common way to continue a line.
  const staysWhole = textWidth(words.join('')) <= columns || process.platform === 'win32';
  return [staysWhole ? words.join('') : filled(words, columns - 2, indent + 2).join(' \\\n'), ...comment].join('\n');
}

function wordsOf(line: string, room: number): string[] {
  return (line.trimEnd().match(PHRASE) ?? []).flatMap((phrase) =>
    textWidth(phrase.trimStart()) <= room ? phrase : (phrase.match(WORD) ?? []),
  );
}

/** Puts as many words into each line as fit. */
function filled(words: readonly string[], columns: number, indent = 0): string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of words) {
    if (textWidth(line) <= indent || textWidth(line + word) <= columns) line += word;
    else {
      lines.push(line);
      line = ' '.repeat(indent) + word.trimStart();
    }
  }
  return [...lines, line];
}
