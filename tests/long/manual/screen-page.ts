import { stripVTControlCharacters } from 'node:util';
import { linesLeft } from '../../cli/in-terminal.ts';
import type { Terminal } from './terminal.ts';

const [COLUMNS, ROWS] = [80, 24];

const COLOURS = ['#484f58', '#ff7b72', '#56d364', '#e3b341', '#79c0ff', '#d2a8ff', '#56d4dd', '#e6edf3'];

/** A code that sets how text looks → the properties of CSS that it changes. */
const STYLES: Record<number, Record<string, string>> = {
  1: { 'font-weight': 'bold' },
  2: { opacity: '0.65' },
  3: { 'font-style': 'italic' },
  4: { 'text-decoration': 'underline' },
  22: { 'font-weight': 'normal', opacity: '1' },
  23: { 'font-style': 'normal' },
  24: { 'text-decoration': 'none' },
  39: { color: 'inherit' },
  90: { color: '#8b949e' },
  ...Object.fromEntries(COLOURS.map((color, at) => [30 + at, { color }])),
};

const FRAME = `margin: 0; padding: 16px 20px; width: ${COLUMNS}ch; background: #0d1117; color: #e6edf3; font: 16px/1.25 monospace`;

/** Runs a command in a window of the usual size, and returns a web page that shows the window afterwards. */
export async function screenPage(terminal: Terminal, command: string): Promise<string> {
  const inWindow = `stty cols ${COLUMNS} rows ${ROWS}; unset NO_COLOR; TERM=xterm exec ${command}`;
  const lines = linesLeft((await terminal.raw(`script -qec '${inWindow}' /dev/null`)).trimEnd());
  const style: Record<string, string> = {};
  const html = [`\u001B[2m$\u001B[22m ${command}`, ...lines].map((line) => {
    // What differs between runs is at the end of a line.
    let room = terminal.stable(stripVTControlCharacters(line)).length;
    // biome-ignore lint/suspicious/noControlCharactersInRegex: a colour begins with one
    const spans = line.split(/\u001B\[(\d+)m/).map((piece, at) => {
      if (at % 2 === 1) {
        if (!(piece in STYLES)) throw new Error(`the picture has no style for the code ${piece}`);
        Object.assign(style, STYLES[piece]);
        return '';
      }
      const text = stripVTControlCharacters(piece).slice(0, room);
      room -= text.length;
      const css = Object.entries(style).map((property) => property.join(':'));
      return `<span style="${css.join(';')}">${text.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</span>`;
    });
    return spans.join('');
  });
  return `<!doctype html><meta charset="utf-8"><pre style="${FRAME}">${html.join('\n')}</pre>`;
}
