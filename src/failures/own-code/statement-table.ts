import type { OwnFunction, Statement } from './code-of-run.ts';

/** The files, functions and statements of an {@link OwnCode}, while it is made. */
export class StatementTable {
  readonly sources = new Map<string, string>();
  readonly functions: OwnFunction[] = [];
  readonly statements: Statement[] = [];
  readonly #functions = new Map<string, number>();

  /** The position of a function. A function that is named again may grow. */
  functionOf(own: OwnFunction, key: string = `${own.file}:${own.firstLine}`): number {
    const position = this.#functions.get(key) ?? this.functions.push(own) - 1;
    this.#functions.set(key, position);
    const known = this.functions[position]!;
    known.firstLine = Math.min(known.firstLine, own.firstLine);
    known.lastLine = Math.max(known.lastLine, own.lastLine);
    return position;
  }

  add(file: string, line: number, inFunction: number, column?: number): number {
    return this.statements.push({ file, line, ...(column && { column }), function: inFunction, isReached: false }) - 1;
  }
}
