import type { Node } from '@vscode/tree-sitter-wasm';
import type { Expr, Func, SourceTree, Stmt } from './syntax.ts';

/** The block into which statements go. */
export type Block = Pick<Stmt, 'func' | 'parent' | 'isElse'>;

/** The common part of the readers of both languages, which walk a tree of tree-sitter. */
export abstract class TreeReader {
  readonly tree: SourceTree = { funcs: [], types: new Map(), channels: new Map() };
  readonly #file: string;
  readonly #text: string;
  /** The statement whose expressions are being read. */
  #current: Stmt | undefined;

  constructor(file: string, text: string) {
    this.#file = file;
    this.#text = text;
  }

  read(root: Node): SourceTree {
    const func = Object.assign(this.addFunc(root, ''), { isTopLevel: true });
    this.readBlock(root, { func, parent: undefined, isElse: false });
    return this.tree;
  }

  protected abstract readBlock(node: Node | null, block: Block): void;

  protected textOf(node: Node | null | undefined): string {
    return node ? this.#text.slice(node.startIndex, node.endIndex) : '';
  }

  protected spanOf(node: Node): Pick<Expr, 'at' | 'end' | 'line' | 'text'> {
    return { at: node.startIndex, end: node.endIndex, line: node.startPosition.row + 1, text: this.textOf(node) };
  }

  protected operation(node: Node, operator: string, operands: readonly Expr[]): Expr {
    return { ...this.spanOf(node), kind: 'operation', operator, operands };
  }

  protected addFunc(node: Node, name: string): Func {
    const [firstLine, lastLine] = [node.startPosition.row + 1, node.endPosition.row + 1];
    const place = { file: this.#file, firstLine, lastLine };
    const func: Func = { name, ...place, params: [], results: [], outer: this.#current, body: [], stmts: [] };
    this.tree.funcs.push(func);
    return func;
  }

  /**
   * @param body the first block of the statement, at which its header ends.
   * @param fill reads its expressions.
   */
  protected addStmt(
    node: Node,
    kind: Stmt['kind'],
    block: Block,
    body: Node | null | undefined,
    fill: (stmt: Stmt) => void,
  ): Block {
    const span = this.spanOf(node);
    const text = this.#text.slice(span.at, body?.startIndex ?? span.end).trimEnd();
    const stmt: Stmt = {
      ...span,
      ...block,
      kind,
      text,
      end: span.at + text.length,
      lastLine: span.line + text.split('\n').length - 1,
      blockEnd: (kind === 'if' && body ? body : node).endPosition.row + 1,
      column: node.startPosition.column + 1,
      children: [],
      assignments: [],
      values: [],
    };
    (block.parent?.children ?? block.func.body).push(stmt);
    block.func.stmts.push(stmt);
    const outer = this.#current;
    this.#current = stmt;
    fill(stmt);
    this.#current = outer;
    return { func: block.func, parent: stmt, isElse: false };
  }
}

/** Without comments, which may stand anywhere. */
export function childrenOf(node: Node | null | undefined): Node[] {
  return (node?.namedChildren ?? []).filter((child): child is Node => child !== null && child.type !== 'comment');
}

export function fieldsNamed(node: Node, name: string): Node[] {
  return node.childrenForFieldName(name).filter((child): child is Node => child?.isNamed === true);
}
