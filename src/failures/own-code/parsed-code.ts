import { remembered } from '../../base/remembered.ts';
import type { StackMap } from '../../runner/submission/stack-map.ts';
import type { RecordedCode, RecordedStep, RunRecord } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { Effect } from '../source/effects.ts';
import { Program } from '../source/program.ts';
import { type Expr, inputsOf, lastName, partsOf, type Stmt } from '../source/syntax.ts';
import { CodeOfRun, type OwnCode, type Statement } from './code-of-run.ts';
import { findOwnCode } from './find-own-code.ts';
import type { SourceFiles } from './source-files.ts';

/** Finds the statements of a record, and parses their files. */
export function parseOwnCode(
  recorded: RecordedCode,
  map: StackMap,
  files: SourceFiles,
): { code: OwnCode; program: Program } {
  let program = new Program(new Map());
  const code = findOwnCode(recorded, { map, files }, (sources) => {
    program = new Program(sources, files.goFilesBeside([...sources.keys()]));
    return program;
  });
  return { code, program };
}

/** The student's code in a run, together with its syntax. The script of a page does without that. */
export class ParsedCode extends CodeOfRun {
  readonly program: Program;
  readonly stmtOf = remembered((statement: Statement | undefined) => statement && this.#find(statement));
  readonly #stmtsIn = remembered((file: string) =>
    this.program.stmts.filter(({ func }) => func.file === file).sort((a, b) => a.at - b.at),
  );

  constructor({ code, program }: { code: OwnCode; program: Program }, record: RunRecord) {
    super(code, record);
    this.program = program;
  }

  hasEffect(step: RecordedStep, effect: Effect): boolean {
    return this.ranIn(step).some(({ statement }) => {
      const stmt = this.stmtOf(statement);
      return stmt !== undefined && this.program.does(stmt, effect);
    });
  }

  /** The statements that read a field of anything but their receiver. */
  readersOf(field: string): Statement[] {
    const reads = (stmt: Stmt | undefined) =>
      (stmt ? inputsOf(stmt) : [])
        .flatMap(partsOf)
        .some((each) => each.kind === 'field' && each.name === field && each.of.text !== stmt?.func.receiver?.name);
    return this.code.statements.filter((each) => reads(this.stmtOf(each)));
  }

  /** Does a variable or a field of this name have any use, apart from its own updates and from calls that may be prints? */
  isUsed(name: string): boolean {
    const isNamed = (expr: Expr) => name !== '' && lastName(expr) === name;
    const isOnlyCall = ({ kind, assignments }: Stmt) => kind === 'plain' && assignments.length === 0;
    const isUpdate = ({ assignments }: Stmt) => assignments.some(({ target }) => partsOf(target).some(isNamed));
    return this.program.stmts.some(
      (stmt) => !isOnlyCall(stmt) && !isUpdate(stmt) && inputsOf(stmt).flatMap(partsOf).some(isNamed),
    );
  }

  /** Go's sites are lines, and so belong to the first statement of their function there. Those of TypeScript have a column. */
  #find({ file, line, column, function: own }: Statement): Stmt | undefined {
    const { firstLine } = this.code.functions[own] ?? {};
    const covering = this.#stmtsIn(file).filter((each) => each.line <= line && line <= each.lastLine);
    if (column !== undefined) return covering.findLast((each) => each.line < line || each.column <= column);
    return covering.find(({ func }) => func.firstLine === firstLine) ?? covering.at(-1);
  }
}
