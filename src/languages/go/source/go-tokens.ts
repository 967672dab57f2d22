export interface Token {
  text: string;
  /** Offsets in the file. */
  at: number;
  end: number;
  startsLine: boolean;
  /** The index of the token that closes this bracket. */
  closer?: number;
}

/** A comment, a string, a rune, a word or any other character. What is not closed still matches, so nothing is read twice. */
const TOKEN =
  /\/\/[^\n]*|\/\*[\s\S]*?(?:\*\/|$)|`[^`]*`?|"(?:[^"\\\n]|\\.)*"?|'(?:[^'\\\n]|\\.)*'?|[\p{L}\p{Nd}_]+|\S/gu;
const OPENERS: ReadonlyMap<string, string> = new Map([
  [')', '('],
  [']', '['],
  ['}', '{'],
]);

/** The tokens of any text, without comments. An operator or a number may be several tokens. */
export function tokensOf(source: string): Token[] {
  const tokens: Token[] = [];
  const open = new Map<string, Token[]>(Array.from(OPENERS.values(), (bracket) => [bracket, []]));
  for (const { 0: text, index: at } of source.matchAll(TOKEN)) {
    if (text.startsWith('//') || text.startsWith('/*')) continue;
    const startsLine = source.slice(tokens.at(-1)?.end ?? 0, at).includes('\n');
    const token: Token = { text, at, end: at + text.length, startsLine };
    open.get(text)?.push(token);
    const opener = open.get(OPENERS.get(text) ?? '')?.pop();
    if (opener !== undefined) opener.closer = tokens.length;
    tokens.push(token);
  }
  return tokens;
}
