import { PROBES } from '../../languages/typescript/variables/instrumented-bundle.ts';

/** The texts before and after a piece of code. */
export type Wrapping = readonly [before: string, after: string];

/** The code of probes in a language. None of it has a line break, so lines keep their numbers. */
export interface Language {
  name: string;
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
  /** The end of a file with probes. */
  helpers: string;
}

/** See `src/languages/go/guest/prints`. A comparison fits every named Boolean type, and needs no generics. */
const GO: Language = {
  name: 'Go',
  fails: 'panics',
  asArguments: (list) => `package p\nvar _ = f(${list})\n`,
  lengthOf: (list) => `len(${list})`,
  probe: (number, expression) => `labsnode.Probe(${number}, func() { labsnode.Show(${expression}) })`,
  operand: (number) => [`(labsnode.Operand(${number}, (`, ') == true) == true)'],
  before: (probes) => [`((${probes}) == true && (`, '))'],
  statement: (probes) => `_ = ${probes}; `,
  helpers: '',
};

/** See `src/languages/typescript/prelude/reading-probes.ts`. A bundle also runs without probes, as when it is loaded. */
const TYPESCRIPT: Language = {
  name: 'TypeScript',
  fails: 'throws',
  asArguments: (list) => `f(${list})`,
  lengthOf: (list) => `${list}.length`,
  nullTestOf: (object) => `${object} == null ? ${object} : 0`,
  probe: (number, expression) => `$labsProbe(${number}, () => (${expression}))`,
  operand: (number) => [` $labsOperand(${number}, (`, '))'],
  before: (probes) => [`(${probes}, `, ')'],
  statement: (probes) => `${probes}; `,
  helpers: `
function $labsProbe(probe, evaluate) { if (typeof ${PROBES} === 'object') ${PROBES}.read(probe, evaluate); return true; }
function $labsOperand(probe, value) { $labsProbe(probe, () => typeof value === 'boolean' ? value : value ? 'truthy' : 'falsy'); return value; }`,
};

export function languageOf(file: string): Language {
  return file.endsWith('.go') ? GO : TYPESCRIPT;
}
