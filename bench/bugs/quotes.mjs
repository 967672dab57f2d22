// Decides whether an explanation quotes a bug.
import { codeLines } from './code-lines.mjs';

/** @typedef {{ file: string, line: number, text: string }} SourceLine */

/** `raft/raft.go:12: text` anywhere in a line, or `12: text` at its start. A place alone, as in a stack, is no quote. */
const QUOTE = /(?:([\w./-]+\.go):|^[\s>]*)(\d+): +(\S.*)/;
const EXCERPT_TITLE = /^ {2}(\S+\.go):\d+(?:,| \(|$)/;
const EXCERPT_GUTTER = /^[> ] +(\d+) │/;
/** A quote may be cut, and may go on with further lines of its statement or with values. */
const COMPARED_CHARS = 12;
const NO_STATEMENT = /^[\s})]*(else \{)?$/;
const END_OF_FUNCTION = /^(func |\})/;

/**
 * The lines that a change has made wrong. A missing statement has no line, so the statements before and after the gap
 * stand for it.
 *
 * @param {import('../../scripts/mutants.mjs').Change} change
 * @param {string} source the file with the bug.
 * @returns {SourceLine[]}
 */
export function faultyLines(change, source) {
  const { file, line, after } = change;
  const lines = codeLines(source).map((text, offset) => ({ file, line: offset + 1, text }));
  if (!isOmission(change)) return lines.slice(line - 1, line - 1 + after.length).filter(({ text }) => text !== '');
  const isStop = ({ text }) => END_OF_FUNCTION.test(text) || !NO_STATEMENT.test(text);
  const neighbours = [lines.slice(0, line - 1).findLast(isStop), lines.slice(line - 1).find(isStop)];
  return neighbours.filter((each) => each !== undefined && !END_OF_FUNCTION.test(each.text));
}

/** @param {import('../../scripts/mutants.mjs').Change} change */
export function isOmission({ after }) {
  return after.every((text) => text === '');
}

/**
 * The place of the first faulty line among the lines of code that a screen quotes, from 1; undefined if none is quoted
 * with its number.
 *
 * @param {string[]} screen
 * @param {SourceLine[]} faulty
 */
export function rankOfQuote(screen, faulty) {
  const place = quotesIn(screen).findIndex((quote) => faulty.some((line) => isQuoteOf(quote, line)));
  return place < 0 ? undefined : place + 1;
}

function quotesIn(screen) {
  let title;
  return screen.flatMap((row) => {
    title = EXCERPT_TITLE.exec(row)?.[1] ?? title;
    const [, file, line, text] = QUOTE.exec(row.replace(EXCERPT_GUTTER, `${title}:$1:`)) ?? [];
    return text === undefined ? [] : [{ file, line: Number(line), text }];
  });
}

function isQuoteOf(quote, { file, line, text }) {
  const isInFile = quote.file === undefined || `/${file}`.endsWith(`/${quote.file}`);
  const start = text.replaceAll(/\s/g, '').slice(0, COMPARED_CHARS);
  return isInFile && quote.line === line && quote.text.replaceAll(/\s/g, '').startsWith(start);
}
