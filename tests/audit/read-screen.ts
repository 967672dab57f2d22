/** What a screen says about one line of source. */
export interface Claim {
  file: string;
  line: number;
  /** Counts the excerpts. */
  excerpt: number;
  /** True for the line in the heading of a crash. */
  threw: boolean;
  /** Undefined below a history, whose rows name groups. */
  who: string | undefined;
  atMs: number;
  /** True if a sentence says which write the excerpt is about. */
  namesWrite?: boolean;
  values: { expression: string; value: string; isAfter: boolean }[];
}

/** Reads the values in the redirected output of `labs test`, as a person would. */
export function claimsOn(screen: string): Claim[] {
  const lines = [];
  const excerpts = [];
  const execution = executionOn(screen);
  for (const row of screen.split('\n')) {
    const [, file] = /^(\S+):\d+:\d+: error/.exec(row) ?? /^ {0,2}(\S+\.(?:go|ts)):\d+(?:,|: | \(|$)/.exec(row) ?? [];
    const [, who, time] = /^ {2}on (.+?) at ([\d,]*\d) ms/.exec(row) ?? [];
    const [, mark, number, text] = /^([> ]) +(\d*) [│┆] (.*)/.exec(row) ?? [];
    if (file) excerpts.push({ ...(excerpts.at(-1) ?? execution), file });
    if (who) Object.assign(excerpts.at(-1), { who, atMs: Number(time.replaceAll(',', '')), namesWrite: false });
    const [, changed] = (file && /\bat ([\d,]*\d) ms/.exec(row.replace(/error: .*/, ''))) || [];
    if (changed)
      Object.assign(excerpts.at(-1), { who: undefined, atMs: Number(changed.replaceAll(',', '')), namesWrite: false });
    const threw = mark === '>' && /error: .*(crashed|panic)/.test(screen);
    if (number) lines.push({ line: Number(number), excerpt: excerpts.length - 1, threw, rows: [] });
    if (text) lines.at(-1).rows.push(text);
  }
  return lines
    .map(({ rows, ...line }) => ({ ...excerpts[line.excerpt], ...line, values: listIn(rows).flatMap(valuesIn) }))
    .filter(({ values }) => values.length > 0);
}

/** The excerpt of a write's execution has no time. Its sentence names the server, and the key's history says when. */
function executionOn(screen: string): Pick<Claim, 'who' | 'atMs' | 'namesWrite'> | undefined {
  const [, who, value] = /^(server \d+) executes .*, ("[^"]*")\)/m.exec(screen) ?? [];
  const rows = [...screen.matchAll(/^ {2}#\d+ +([\d,]+) ms (.+?) +applies \w+\(("[^"]*")\)/gm)];
  const last = rows.findLast((row) => row[2] === who && row[3] === value);
  return last && { who, atMs: Number(last[1].replaceAll(',', '')), namesWrite: true };
}

/** The phrases beside a line and below it, such as `term = 3`. */
function listIn([first, ...below]: string[]): string[] {
  const [code, beside = ''] = first.split('  → ');
  const [, indentation, underline, rest] = /^( *)([─^]+) (.*)/.exec(below[0] ?? '') ?? [];
  const under = underline
    ? `${code.slice(indentation.length).slice(0, underline.length)} ${/^(becomes|changes|was)/.test(rest) ? '' : '= '}${rest}`
    : below.map((row) => row.trim()).join(' ');
  return [beside.replace(/^[a-z ]+(: |$)/, ''), under].flatMap(splitList);
}

function splitList(text: string): string[] {
  const items = [''];
  let depth = 0;
  for (const [token] of text.matchAll(/"(?:[^"\\]|\\.)*"|, with |[,;] |./g)) {
    depth += Number('([{'.includes(token)) - Number(')]}'.includes(token));
    if (depth === 0 && /^[,;] /.test(token)) items.push('');
    else items[items.length - 1] += token;
  }
  return items.filter(Boolean);
}

function valuesIn(phrase: string): Claim['values'] {
  const [, expression, verb, before, value] =
    /^(.+?) (=|is|was|becomes|changes from (.+?) to) (.+)$/.exec(phrase) ?? [];
  if (expression === undefined) throw new Error(`the audit cannot read '${phrase}'`);
  return [
    { expression, value, isAfter: !['=', 'is', 'was'].includes(verb) },
    ...(before === undefined ? [] : [{ expression, value: before, isAfter: false }]),
  ];
}
