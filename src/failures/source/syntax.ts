// The syntax of Go and of TypeScript in one form, with the names of Go's `go/ast`. It keeps what decides the flow of values.

export interface Span {
  /** Offsets in the file. */
  at: number;
  end: number;
  line: number;
  text: string;
}

export type Expr = Span &
  (
    | { kind: 'name' | 'literal' }
    | { kind: 'field'; of: Expr; name: string }
    | { kind: 'index'; of: Expr; index: Expr }
    | { kind: 'call'; callee: Expr; args: readonly Expr[] }
    /** Also `[:]`, `?:`, `<-`, `await`, `range` for an element and `keys` for its key, and `()` for a conversion. */
    | { kind: 'operation'; operator: string; operands: readonly Expr[] }
    | { kind: 'composite'; type?: string; items: readonly { key?: string; value: Expr }[] }
    | { kind: 'function'; func: Func }
  );

export type Call = Extract<Expr, { kind: 'call' }>;

export interface Assignment {
  /** A send assigns to the operation `<-` on its channel. */
  target: Expr;
  /** Absent: the zero value. */
  value: Expr | undefined;
  /** The path to the part of the value that is assigned: `#1` for a second result, or the field of a pattern. */
  part: readonly string[];
  declares: boolean;
}

export interface Stmt extends Span {
  /** `jump`: `break`, `continue` or `goto`. `return` is also `throw`. */
  kind: 'plain' | 'if' | 'loop' | 'switch' | 'select' | 'case' | 'return' | 'jump' | 'go' | 'defer';
  func: Func;
  /** The end of the statement without its blocks, which `text` and `end` leave out, too. */
  lastLine: number;
  /** The line of the brace that closes its first block. */
  blockEnd: number;
  column: number;
  parent: Stmt | undefined;
  /** Is it in the `else` of its parent? */
  isElse: boolean;
  children: Stmt[];
  assignments: Assignment[];
  condition?: Expr | undefined;
  /** Its results, or its other expressions. */
  values: Expr[];
}

export interface Func {
  /** Empty for a literal that is given to no variable or field, and for the top level of a file. */
  name: string;
  file: string;
  firstLine: number;
  lastLine: number;
  /** The type of a method's receiver, and the name that this has. */
  receiver?: { name: string; type: string };
  params: string[];
  isGetter?: boolean;
  isTopLevel?: boolean;
  /** Named results. */
  results: string[];
  /** The statement that holds a literal. */
  outer: Stmt | undefined;
  body: Stmt[];
  /** All its statements in the order of the source, without those of its literals. */
  stmts: Stmt[];
}

export interface SourceTree {
  /** The first one is the top level. */
  funcs: Func[];
  /** Name of a struct or a class → its fields. */
  types: Map<string, string[]>;
  /** Name of a field, parameter or variable that is a channel → the type of its elements. */
  channels: Map<string, string>;
}

export function operandsOf(expr: Expr): readonly Expr[] {
  switch (expr.kind) {
    case 'field':
      return [expr.of];
    case 'index':
      return [expr.of, expr.index];
    case 'call':
      return [expr.callee, ...expr.args];
    case 'operation':
      return expr.operands;
    case 'composite':
      return expr.items.map(({ value }) => value);
    default:
      return [];
  }
}

/** An expression and all within it, the outer ones first. */
export function partsOf(expr: Expr): Expr[] {
  return [expr, ...operandsOf(expr).flatMap(partsOf)];
}

/** The expressions whose values a statement computes. */
export function inputsOf({ assignments, condition, values }: Stmt): Expr[] {
  return [
    ...new Set([...assignments.flatMap(({ value }) => value ?? []), ...(condition ? [condition] : []), ...values]),
  ];
}

/** All expressions of a statement, with those of its targets. */
export function exprsOf(stmt: Stmt): Expr[] {
  return [...inputsOf(stmt), ...stmt.assignments.map(({ target }) => target)].flatMap(partsOf);
}

/** `log` of `rf.log`, and `Call` of `peers[i].Call`; empty for anything but a name or a field. */
export function lastName(expr: Expr): string {
  return expr.kind === 'field' ? expr.name : expr.kind === 'name' ? expr.text : '';
}

/** Stands in a path for an index whose value is unknown. */
export const ANY_INDEX = '[]';

/** A variable, or a part of one: `rf.log[i].Term` has the path `.log`, `[]`, `.Term`. */
export interface Access {
  base: Expr;
  path: readonly string[];
  indices: readonly Expr[];
}

export function accessOf(expr: Expr): Access {
  if (expr.kind === 'field' || expr.kind === 'index') {
    const { base, path, indices } = accessOf(expr.of);
    if (expr.kind === 'field') return { base, path: [...path, `.${expr.name}`], indices };
    return { base, path: [...path, ANY_INDEX], indices: [...indices, expr.index] };
  }
  const [operand] = isTransparent(expr) ? operandsOf(expr) : [];
  return operand === undefined ? { base: expr, path: [], indices: [] } : accessOf(operand);
}

/** Does an operation have the value of its operand? */
export function isTransparent(expr: Expr): boolean {
  return expr.kind === 'operation' && expr.operands.length === 1 && ['&', '*', '()', '...'].includes(expr.operator);
}

export function isOperation(expr: Expr | undefined, ...operators: string[]): boolean {
  return expr?.kind === 'operation' && operators.includes(expr.operator);
}

/** The statements around a statement in its function, the innermost first. */
export function parentsOf({ parent }: Stmt): Stmt[] {
  return parent === undefined ? [] : [parent, ...parentsOf(parent)];
}

/** The statements of the block that holds a statement. */
export function blockOf({ parent, func, isElse }: Stmt): Stmt[] {
  return parent?.children.filter((each) => each.isElse === isElse) ?? func.body;
}

/** A statement and all in its blocks. */
export function subtreeOf(stmt: Stmt): Stmt[] {
  return [stmt, ...stmt.children.flatMap(subtreeOf)];
}

/** A literal has the receiver of the method around it. */
export function receiverOf(func: Func): Func['receiver'] {
  return func.receiver ?? (func.outer && receiverOf(func.outer.func));
}
