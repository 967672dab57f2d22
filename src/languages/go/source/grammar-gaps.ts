// tree-sitter's grammar is older than Go. This file respells what it lacks, and leaves out what it still cannot read.

import { type Token, tokensOf } from './go-tokens.ts';

type Parses = (text: string) => boolean;

/** A text that replaces as many characters at an offset. */
interface Patch {
  at: number;
  text: string;
}

const NAME = /^(?!(?:func|var|const|type|import|package|struct|interface|map|chan)$)[\p{L}_]/u;
/** Besides a name, these tokens end a declaration if they end a line. */
const LITERAL_OR_CLOSER = /^[\d"'`)\]}]/;

/** See `SourceLanguage.standIn`. */
export function standIn(source: string, parses: Parses): string {
  const tokens = tokensOf(source);
  const text = patched(source, [
    ...withoutTypeParameters(source, tokens),
    ...asOrdinaryCalls(source, tokens, parses),
    ...oneTypeArgument(source, tokens),
  ]);
  const unread = declarationsOf(tokens).filter(({ at, end }) => !parses(`${text.slice(at, end)}\n`));
  return patched(
    text,
    unread.map(({ at, end }) => blank(text, at, end)),
  );
}

/** A generic method (Go 1.27) becomes an ordinary one. */
function withoutTypeParameters(source: string, tokens: readonly Token[]): Patch[] {
  let done = 0;
  return tokens.flatMap(({ at }, index) => {
    const name = at < done ? undefined : methodNameAt(tokens, index);
    const open = name === undefined ? undefined : tokens[name + 1];
    const close = tokens[open?.closer ?? -1];
    if (open?.text !== '[' || close === undefined) return [];
    done = close.end;
    return blank(source, open.at, close.end);
  });
}

/** The grammar expects a type after `new` and `make`. So `new(expr)` (Go 1.26) and a student's own `make` get other names. */
function asOrdinaryCalls(source: string, tokens: readonly Token[], parses: Parses): Patch[] {
  const calls = tokens.flatMap(({ text, at }, index) => {
    const open = tokens[index + 1];
    const close = tokens[open?.closer ?? -1];
    const isCall = (text === 'new' || text === 'make') && open?.text === '(';
    return isCall && close !== undefined ? { name: text, at, end: close.end } : [];
  });
  return calls.flatMap(({ name, at, end }, index) => {
    const holdsAnother = (calls[index + 1]?.at ?? end) < end;
    // A type holds no such call, but a size may. Only the innermost calls are tried, so that no text is parsed twice.
    const isOrdinary = holdsAnother ? name === 'new' : !parses(`var _ = ${source.slice(at, end)}\n`);
    return isOrdinary ? { at, text: name.toUpperCase() } : [];
  });
}

/** The grammar knows `a.b.method[K, V]` only in a call. Elsewhere, type arguments on one line become one name. */
function oneTypeArgument(source: string, tokens: readonly Token[]): Patch[] {
  let done = 0;
  return tokens.flatMap((open, index) => {
    if (open.text !== '[' || open.closer === undefined || tokens[index - 2]?.text !== '.') return [];
    const close = tokens[open.closer];
    if (close === undefined || open.at < done || tokens[open.closer + 1]?.text === '(') return [];
    let at = index + 1;
    while (at < open.closer && tokens[at]?.text !== ',') at = (tokens[at]?.closer ?? at) + 1;
    if (at >= open.closer) return [];
    done = close.at;
    const list = source.slice(open.end, close.at);
    return list.includes('\n') ? [] : { at: open.end, text: '_'.repeat(list.length) };
  });
}

/** The index of the name, if a method's declaration begins at this token. */
function methodNameAt(tokens: readonly Token[], index: number): number | undefined {
  const receiver = tokens[index + 1];
  if (tokens[index]?.text !== 'func' || receiver?.text !== '(' || receiver.closer === undefined) return undefined;
  const name = receiver.closer + 1;
  const next = tokens[name + 1];
  const parameters = next?.text === '[' ? tokens[(next.closer ?? -2) + 1] : next;
  // A literal or a type of a function has a result there, and no further brackets.
  const isName = NAME.test(tokens[name]?.text ?? '') && !tokens[name]?.startsLine;
  return isName && parameters?.text === '(' && !parameters.startsLine ? name : undefined;
}

/** The declarations at the top level. A function with a name always begins one, even after an unclosed bracket. */
function declarationsOf(tokens: readonly Token[]): { at: number; end: number }[] {
  const declarations: { at: number; end: number }[] = [];
  let depth = 0;
  for (const [index, { text, at, end, startsLine }] of tokens.entries()) {
    const before = tokens[index - 1]?.text ?? '';
    const isEnded = before === ';' || (startsLine && (NAME.test(before) || LITERAL_OR_CLOSER.test(before)));
    const isFunction =
      startsLine &&
      text === 'func' &&
      (NAME.test(tokens[index + 1]?.text ?? '') || methodNameAt(tokens, index) !== undefined);
    const current = declarations.at(-1);
    if (current === undefined || isFunction || (depth <= 0 && isEnded)) {
      declarations.push({ at, end });
      depth = 0;
    } else current.end = end;
    if (/^[([{]/.test(text)) depth++;
    else if (/^[)\]}]/.test(text)) depth--;
  }
  return declarations;
}

function blank(source: string, at: number, end: number): Patch {
  return { at, text: source.slice(at, end).replaceAll(/[^\n]/g, ' ') };
}

/** Of patches that overlap, the first counts. */
function patched(source: string, patches: readonly Patch[]): string {
  let result = '';
  for (const { at, text } of patches.toSorted((a, b) => a.at - b.at))
    if (at >= result.length) result += source.slice(result.length, at) + text;
  return result + source.slice(result.length);
}
