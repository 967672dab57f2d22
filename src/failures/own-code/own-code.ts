/** The statements of a run in the student's files. It is data, because the script of a run's page reads it, too. */
export interface OwnCode {
  /** Name of a file in the submission → its text. */
  sources: Readonly<Record<string, string>>;
  functions: readonly OwnFunction[];
  statements: readonly Statement[];
  /** By site: position of its statement; −1: it has none, like the closing brace of a function. */
  statementOf: readonly number[];
  /** As the paths of the record, but each entry names a statement instead of a site. */
  paths: readonly (readonly number[])[];
}

export interface OwnFunction {
  /** Empty for the top level of a file. */
  name: string;
  file: string;
  firstLine: number;
  lastLine: number;
}

export interface Statement {
  file: string;
  line: number;
  /** Absent in Go, whose sites are lines. */
  column?: number;
  /** Position of its function. */
  function: number;
  /** Has any node run it? */
  isReached: boolean;
}
