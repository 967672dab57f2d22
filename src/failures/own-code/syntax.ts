import { withoutComments } from './go-outline.ts';

/** A variable as the source names it: `rf.log[i].Term` has the base `rf`, and the fields `log` and `Term`. */
export interface Name {
  base: string;
  fields: readonly string[];
}

export interface Assignment extends Name {
  /** False if the variable keeps a part of its value, as after `x.f = 1`, `x++` or `sort.Ints(x)`. */
  isWhole: boolean;
}

export interface Constant {
  /** As the source has it: `100 * time.Millisecond`. */
  value: string;
  line: number;
}

/** Stands for the value in any channel. A send assigns this field, and a receive reads it. */
export const CHANNEL = '<-';
const LINE_CHARS_MAX = 300;
const STATEMENT_LINES_MAX = 16;

const KEYWORD = /^(?:\} ?)?(?:else )?(?:(?:if|for|switch|case|while) \(?)?(?:(?:const|let|var) )?/;
const OPERATOR = /(?<![=!<>])(:=|[-+*/|&?]{0,2}=)(?![=>])| (of) |(\+\+|--)/;
const CHAIN = /(?<![\w.#])[a-z_]\w*(?:\.#?\w+)*\(?/gi;
const CHANGED_IN_PLACE =
  /(?:[(,] ?&|\b(?:delete|copy|close|clear|sort\.\w+|slices\.Sort\w*)\()([\w.]+)(?![\w.{])|([\w.#]+)\.(?:push|pop|shift|set|add|delete|clear|splice|sort|Write\w*|Store)\(/g;
const OPENS_BLOCK = /^(\} ?)?(if|else|for|switch|select|while|do|try|catch|finally|func)\b|(\bfunc ?\(.*|=> ?|\) ?)\{$/;

/**
 * The statements of a file in Go or TypeScript, as far as lines, brackets and indentation show them. A run records which lines
 * ran, but not what they read.
 */
export class Syntax {
  /** Without comments and the insides of strings. Line 1 is at position 1. */
  readonly #lines: readonly string[];
  /** The file's named numbers, such as timeouts. */
  readonly constants: ReadonlyMap<string, Constant>;

  constructor(text: string) {
    this.#lines = ['', ...withoutComments(text).split('\n')].map((line) => line.slice(0, LINE_CHARS_MAX).trimEnd());
    this.constants = this.#findConstants();
  }

  line(line: number): string {
    return this.#lines[line]?.trim() ?? '';
  }

  /** The lines of the statement that begins in a line, without the block that it may open. */
  linesFrom(first: number): number[] {
    const lines: number[] = [];
    for (let [line, depth] = [first, 0]; lines.length < STATEMENT_LINES_MAX; line++) {
      const text = this.line(line);
      lines.push(line);
      depth += (text.match(/[([{]/g)?.length ?? 0) - (text.replace(/^\} ?else/, '').match(/[)\]}]/g)?.length ?? 0);
      const isHeader = text.endsWith('{') && [text, this.line(first)].some((each) => OPENS_BLOCK.test(each));
      if (isHeader || (depth <= 0 && !/(&&|\|\||[^+]\+|[=.])$/.test(text))) break;
    }
    return lines;
  }

  textFrom(first: number): string {
    const lines = this.linesFrom(first).map((line) => this.line(line));
    // A function of one line has its statement between the braces.
    return lines.join(' ').replace(/^func .*?\{ (.*) \}$/, '$1');
  }

  /** The first lines of the blocks and literals around a line, the innermost first. */
  around(line: number, firstLine: number): number[] {
    const headers: number[] = [];
    let indent = this.#indentOf(line) + Number(/^(\} ?else|case |default:)/.test(this.line(line)));
    for (let above = line - 1; above > firstLine; above--) {
      if (this.line(above) === '' || this.#indentOf(above) >= indent) continue;
      const isLater = /^(\} ?else|case |default:)/.test(this.line(above));
      headers.push(above);
      // A later branch also depends on the earlier ones, which stand as far left.
      indent = this.#indentOf(above) + Number(isLater);
    }
    return headers;
  }

  /** Does the block that a line opens end with a jump? */
  jumpsIn(header: number): boolean {
    let last = this.linesFrom(header).at(-1) ?? header;
    while (
      last + 1 < this.#lines.length &&
      (this.line(last + 1) === '' || this.#indentOf(last + 1) > this.#indentOf(header))
    )
      last++;
    return /\b(return|continue|break|goto|throw)\b/.test(this.line(last));
  }

  /** The parameters of the function that begins in a line. */
  parametersAt(line: number): string[] {
    const header = this.linesFrom(line)
      .map((each) => this.line(each))
      .join(' ')
      .replace(/^func \([^)]*\)(?= ?\w)/, '')
      .replace(/^.*\bfunc ?(?=\()/, '');
    return itemsAfter(header, header.indexOf('(')).map((item) => /\w+/.exec(item)?.[0] ?? '');
  }

  #findConstants(): Map<string, Constant> {
    const constants = new Map<string, Constant>();
    let isInGroup = false;
    for (const [line, text] of this.#lines.entries()) {
      if (/^\S/.test(text)) isInGroup = /^(const|var) \($/.test(text);
      const declaration = isInGroup || /^(export )?(const|var) /.test(text) ? text.trim() : '';
      const [, name, value = ''] = /^(?:export )?(?:const |var )?(\w+)[\w .:]*= ([^;]*)/.exec(declaration) ?? [];
      // Numbers below ten mostly stand for states and roles.
      if (name !== undefined && /\d\d|\d \*|\* \d/.test(value) && !/\biota\b/.test(value))
        constants.set(name, { value, line });
    }
    return constants;
  }

  #indentOf(line: number): number {
    return this.#lines[line]?.search(/\S/) ?? 0;
  }
}

/** The items of the list that a bracket opens. */
export function itemsAfter(text: string, bracket: number): string[] {
  const items = [''];
  for (let [at, depth] = [bracket + 1, 0]; at < text.length; at++) {
    const char = text[at]!;
    depth += Number('([{'.includes(char)) - Number(')]}'.includes(char));
    if (depth < 0) break;
    if (char === ',' && depth === 0) items.push('');
    else items[items.length - 1] += char;
  }
  return items.map((item) => item.trim());
}

export function assignmentsIn(statement: string): Assignment[] {
  const changed = [...statement.matchAll(CHANGED_IN_PLACE)].map(([, passed, receiver]) => passed ?? receiver ?? '');
  const parts = changed.map((chain) => ({ ...nameOf(chain), isWhole: false }));
  if (/[\w\]] <- /.test(statement)) return [{ base: '', fields: [CHANNEL], isWhole: false }];
  const declared = /^(?:var|let) (\w+)[^=]*$/.exec(statement)?.[1];
  if (declared !== undefined) return [{ base: declared, fields: [], isWhole: true }];
  const { targets, isReplaced } = sidesOf(withoutCondition(statement));
  const assigned = targets.map((target) => ({
    ...nameOf(withoutIndexes(target).replace(/^\*/, '')),
    isWhole: isReplaced && /^\w+$/.test(target),
  }));
  return [...assigned, ...parts];
}

/** The variables that a statement reads. A method's name is no field. */
export function namesReadIn(statement: string): Name[] {
  const { targets, value, isReplaced } = sidesOf(statement);
  const read = [value, ...targets.map((target) => (isReplaced ? (/\[.*/.exec(target)?.[0] ?? '') : target))].join(' ');
  // The keys of a literal are no variables, and a received value does not come from the making of its channel.
  const text = read.replaceAll(/(?<=[{,] ?)\w+:|<-[\w.]+|\brange \S*[cC]h\b/g, '');
  const chains = `${withoutIndexes(text)} ${text.match(/\[.*\]/)?.[0] ?? ''}`.match(CHAIN) ?? [];
  const variables = new Set(chains.map((chain) => chain.replace(/\.?#?\w+\($/, '')).filter((chain) => chain !== ''));
  const receives = /(?<![\w\]] )<-|\breturn <-|\brange \S*[cC]h\b/.test(statement);
  return [...[...variables].map(nameOf), ...(receives ? [{ base: '', fields: [CHANNEL] }] : [])];
}

/** The names of the functions that a statement calls. */
export function callsIn(statement: string): string[] {
  return [...new Set(statement.match(/\w+(?=\()/g))];
}

/** The variables left of an assignment, and the rest. */
function sidesOf(statement: string): { targets: string[]; value: string; isReplaced: boolean } {
  const text = statement.replace(KEYWORD, '').replaceAll('?.', '.');
  const { 0: operator = '', index = 0 } = OPERATOR.exec(text) ?? {};
  // The left side may have a type, or be a pattern, in TypeScript.
  const left = text.slice(0, index).replace(/^[[{](.*)[\]}] ?$|^(\w+): .*/, '$1$2');
  const targets = operator === '' ? [] : itemsAfter(left, -1);
  if (!targets.every((target) => /^\*?[\w.#]+$/.test(withoutIndexes(target))))
    return { targets: [], value: text, isReplaced: false };
  return { targets, value: text.slice(index + operator.length), isReplaced: /^(:?=| of )$/.test(operator) };
}

/** In TypeScript a statement may stand on the line of its condition. */
function withoutCondition(statement: string): string {
  const bracket = /^(?:else )?(?:if|while) \(/.exec(statement)?.[0].length;
  if (bracket === undefined) return statement;
  const end = bracket + itemsAfter(statement, bracket - 1).join(', ').length + 1;
  return statement.slice(end).trim();
}

function withoutIndexes(text: string): string {
  return text.replaceAll(/\[[^[\]]*\]/g, '').replaceAll(/\[[^[\]]*\]/g, '');
}

function nameOf(chain: string): Name {
  const [base = '', ...fields] = chain.split('.');
  return { base, fields };
}
