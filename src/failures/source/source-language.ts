import type { Node } from '@vscode/tree-sitter-wasm';
import type { SourceTree } from './syntax.ts';

/** What explanations need to know of a language: how to read its source, what that means, and how to add prints to it. */
export interface SourceLanguage {
  name: string;
  /** Matches the path of a source file, and of a test. */
  sourceFile: RegExp;
  testFile?: RegExp;
  /** The name of tree-sitter's grammar, which the build has to copy. */
  grammar: string;
  /**
   * What to parse in place of a file in which the grammar finds an error. All offsets and lines stay as they are. Newer syntax is
   * respelled, and a declaration that still does not parse is blank, since the parser's recovery may swallow all that follows.
   */
  standIn?: (text: string, parses: (text: string) => boolean) => string;
  read(file: string, text: string, root: Node): SourceTree;
  /** The same text for all files whose names see each other. */
  packageOf(file: string): string;
  /** Has a call as many arguments as its function has parameters, and does `x.f()` within a package always call a method? */
  hasExactCalls: boolean;
  /** Does Raft hand over its entries on a channel, and not with a call of `apply`? */
  appliesOnChannel: boolean;
  /** Does an RPC take its request and its reply as its last two arguments? Otherwise it returns the reply. */
  fillsReply: boolean;
  /** Does a method of the hand-out return several results? Otherwise it returns one object with fields. */
  returnsSeveral: boolean;
  /** Can a loop over a map have another order each time? */
  hasRandomMapOrder: boolean;
  probes: ProbeCode;
}

/** The texts before and after a piece of code. */
export type Wrapping = readonly [before: string, after: string];

/** The code of probes in a language. None of it has a line break, so lines keep their numbers. */
export interface ProbeCode {
  /** The verb for an expression that has no value. */
  fails: string;
  /** A file whose first bracket opens this list of arguments. */
  asArguments(list: string): string;
  lengthOf(list: string): string;
  /** Absent in Go, where only the types tell what can be nil. */
  nullTestOf?: (object: string) => string;
  /** An expression that is true, and logs the value of another one. */
  probe(number: number, expression: string): string;
  /** Logs whether an operand is true, without evaluating it twice. */
  operand(number: number): Wrapping;
  /** Evaluates probes before an expression, which in Go is a condition. */
  before(probes: string): Wrapping;
  statement(probes: string): string;
  /** Does the top level of a file have statements besides declarations? */
  hasTopLevelCode: boolean;
  /** Can the body of a statement lack braces, so that a probe beside it has to bring its own? */
  hasBareBodies: boolean;
  /** The end of a file with probes. */
  helpers: string;
}
