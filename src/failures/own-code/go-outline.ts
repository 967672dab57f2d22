/** Lines of a Go file between two braces. */
export interface Block {
  /** `condition`: of an `if`, or of a `for` that has nothing but a condition. */
  kind: 'function' | 'condition' | 'other';
  name: string;
  /** The lines of the header, which ends with the opening brace. */
  firstLine: number;
  braceLine: number;
  /** The line of the closing brace. */
  lastLine: number;
  outer: Block | undefined;
}

export interface GoOutline {
  /** The lines without comments and the insides of strings, trimmed. Line 1 is at position 1. */
  lines: readonly string[];
  /** By line: the block whose header the line is a part of. */
  opened: readonly (Block | undefined)[];
  /** By line: the innermost block that it is inside of, with the closing line. */
  inside: readonly (Block | undefined)[];
}

const COMMENT_OR_STRING = /\/\/.*|\/\*[\s\S]*?(?:\*\/|$)|"(?:[^"\\\n]|\\.)*"?|'(?:[^'\\\n]|\\.)*'?|`[^`]*`?/g;
/** Go ends no statement after these characters. */
const GOES_ON = /([&|,(.=*/<>]|[^+]\+|[^-]-)$/;
const HEADER_LINES_MAX = 20;
const HEADER_CHARS_MAX = 1_000;

/** A source without its comments and the insides of its strings. Every line keeps its number. */
export function withoutComments(text: string): string {
  return text.replaceAll(COMMENT_OR_STRING, (found) => (found[0] === '/' ? '' : '""') + found.replace(/[^\n]/g, ''));
}

/** Finds the functions and conditions of a file by its braces. The compiler's listing has nothing but lines. */
export function outlineOf(text: string): GoOutline {
  const lines = [
    '',
    ...withoutComments(text)
      .split('\n')
      .map((line) => line.trim()),
  ];
  const [opened, inside]: [(Block | undefined)[], (Block | undefined)[]] = [[], []];
  const open: (Block | undefined)[] = [];
  let current: Block | undefined;
  for (const [number, line] of lines.entries()) {
    inside[number] = current;
    for (const { 0: brace, index } of line.matchAll(/[{}]/g)) {
      if (brace === '}') {
        const block = open.pop();
        if (block !== undefined) [block.lastLine, current] = [number, block.outer];
      } else if (index < line.length - 1) open.push(undefined);
      else {
        current = blockAt(lines, number, current);
        open.push(current);
        for (let header = current.firstLine; header <= number; header++) opened[header] = current;
      }
    }
  }
  addCases(lines, opened, inside);
  return { lines, opened, inside };
}

/** The cases of a `switch` without a value are conditions, too. */
function addCases(lines: readonly string[], opened: (Block | undefined)[], inside: GoOutline['inside']): void {
  const last = new Map<Block, Block>();
  for (const [number, line] of lines.entries()) {
    const outer = inside[number];
    if (outer === undefined || lines[outer.braceLine] !== 'switch {' || !/^(case .*|default):$/.test(line)) continue;
    const before = last.get(outer);
    if (before !== undefined) before.lastLine = number;
    const block: Block = {
      kind: 'condition',
      name: '',
      firstLine: number,
      braceLine: number,
      lastLine: outer.lastLine,
      outer,
    };
    last.set(outer, block);
    if (line !== 'default:') opened[number] = block;
  }
}

function blockAt(lines: readonly string[], braceLine: number, outer: Block | undefined): Block {
  let firstLine = braceLine;
  while (braceLine - firstLine < HEADER_LINES_MAX && GOES_ON.test(lines[firstLine - 1]?.slice(-2) ?? '')) firstLine--;
  const header = lines
    .slice(firstLine, braceLine + 1)
    .join(' ')
    .slice(0, HEADER_CHARS_MAX);
  const block = { name: '', firstLine, braceLine, lastLine: lines.length - 1, outer };
  const declared = /^func ?(?:\([^)]*\) ?)?(\w+)[([]/.exec(header)?.[1];
  if (outer === undefined && declared !== undefined) return { ...block, kind: 'function', name: declared };
  if (/\bfunc ?\([^{]*(\{\}[^{]*)*\{$/.test(header)) {
    const name = functionAround(outer)?.name.replace(/^func in /, '');
    return { ...block, kind: 'function', firstLine: braceLine, name: name === undefined ? 'func' : `func in ${name}` };
  }
  const isCondition = /^(\} ?else )?if\b/.test(header) || /^for (?!\{|range\b)(?!.*(;|= ?range\b))/.test(header);
  return isCondition ? { ...block, kind: 'condition' } : { ...block, kind: 'other', firstLine: braceLine };
}

export function functionAround(block: Block | undefined): Block | undefined {
  let around = block;
  while (around !== undefined && around.kind !== 'function') around = around.outer;
  return around;
}
