import type { Node } from '@vscode/tree-sitter-wasm';
import type { Stmt } from '../failures/source/syntax.ts';
import { languageOf, type Wrapping } from './languages.ts';

/** A piece of a file, and the way in which probes join it. */
export interface Anchor {
  at: number;
  end: number;
  wrap(probes: string): Wrapping;
}

const STATEMENT = /_statement$|^(short_var|var|lexical|variable)_declaration$|_case$|^switch_default$/;
const HOLDS_STATEMENTS = /^(program|block|statement_list|statement_block|switch_case|switch_default)$/;

/**
 * The place for the probes of a statement: before it, at each test of its condition, or at the start of a `case`.
 *
 * @param isAfter true for the place at which the statement has assigned its variables. For a loop that is its body.
 * @returns undefined for a declaration, which does not run.
 */
export function anchorOf(root: Node, stmt: Stmt, isAfter: boolean): Anchor | undefined {
  const { before, statement } = languageOf(stmt.func.file);
  const { kind, condition, values } = stmt;
  if (condition !== undefined && kind !== 'case') return { at: condition.at, end: condition.end, wrap: before };
  let node = nodeOf(root, stmt);
  if (node === undefined) return undefined;
  const behind = (at: number): Anchor => ({ at, end: at, wrap: (probes) => [`; ${statement(probes)}`, ''] });
  if (!STATEMENT.test(node.type)) return isAfter ? undefined : { at: stmt.at, end: node.endIndex, wrap: before };
  if (kind === 'case') return behind(node.children.find((child) => child?.type === ':')?.endIndex ?? stmt.end);
  const isEndless = values.length + stmt.assignments.length === 0;
  const body = kind === 'loop' && (isAfter || isEndless) ? node.childForFieldName('body') : null;
  if (body !== null) return HOLDS_STATEMENTS.test(body.type) ? behind(body.startIndex + 1) : beside(body, false);
  if (isAfter && kind !== 'plain') return undefined;
  // The label of a `break` has to stay at its loop.
  while (node.parent?.type === 'labeled_statement' && /^(loop|switch|select)$/.test(kind)) node = node.parent;
  return beside(node, isAfter);

  function beside({ startIndex: at, endIndex: end, parent }: Node, isBehind: boolean): Anchor {
    const isInBlock = stmt.func.file.endsWith('.go') || HOLDS_STATEMENTS.test(parent?.type ?? '');
    const [open, close] = isInBlock ? ['', ''] : ['{', '}'];
    return {
      at,
      end,
      wrap: (probes) => (isBehind ? [open, `; ${statement(probes)}${close}`] : [open + statement(probes), close]),
    };
  }
}

/** The node of a statement, or the expression that is the body of an arrow function. */
function nodeOf(root: Node, { at, end }: Stmt): Node | undefined {
  for (let node = root.descendantForIndex(at, end); node !== null; node = node.parent) {
    if (node.type === 'var_declaration') return node;
    if (node.startIndex !== at && node.type !== 'var_spec_list') return undefined;
    const isBody = node.parent?.type === 'arrow_function' && node.parent.childForFieldName('body')?.id === node.id;
    if (isBody || STATEMENT.test(node.type)) return node;
  }
  return undefined;
}
