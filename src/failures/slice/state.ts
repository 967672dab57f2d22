import { remembered } from '../../base/remembered.ts';
import type { Change } from '../../harness/nodes/variables/changes.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { applyChange, noVariables, overlaps, type Path, type Variable, variableAt } from '../own-code/variable.ts';
import { packageOf } from '../source/program.ts';
import { accessOf, type Expr, receiverOf, type Stmt } from '../source/syntax.ts';
import { type Execution, endOf, type Moment, type Trace } from './trace.ts';

/** Structs are looked for to this depth. */
const DEPTH_MAX = 5;

export function fieldsIn(path: Path): string[] {
  return path.filter((segment) => segment.startsWith('.'));
}

/** Connects the names in the source with the recorded variables of the nodes. */
export class State {
  readonly #trace: Trace;
  /** `package name` for the names through which recorded variables were written: `rf`, `server`. */
  readonly #bases = new Set<string>();
  readonly #written: { path: Path; package: string }[] = [];
  readonly #structs = remembered((node: number): { path: Path; struct: Variable }[] => {
    const below = (struct: Variable, path: Path): { path: Path; struct: Variable }[] =>
      struct.text === 'struct' && path.length <= DEPTH_MAX
        ? [{ path, struct }, ...[...(struct.parts ?? [])].flatMap(([segment, part]) => below(part, [...path, segment]))]
        : [];
    return below(this.#trace.code.variables.at(node, Number.POSITIVE_INFINITY), []).slice(1);
  });
  readonly #changes = new Map<string, [RecordedStep, Change][]>();
  readonly #writes = remembered((name: string) =>
    this.#trace.program.stmtsIn(name).flatMap((stmt) =>
      this.#trace.program.writesOf(stmt).flatMap((write) => {
        const { base, path } = accessOf(write.target);
        return write.rpc === undefined && this.isBase(stmt, base) ? { stmt, fields: fieldsIn(path) } : [];
      }),
    ),
  );

  constructor(trace: Trace) {
    this.#trace = trace;
    const sites = new Map(
      trace.run.record.steps.flatMap(({ changes = [] }) => changes.map(([path, , site]) => [site, path])),
    );
    for (const [site, changed] of sites) {
      const stmt = trace.stmtAt(site);
      if (stmt) this.#written.push({ path: changed, package: packageOf(stmt.func) });
      for (const { target } of stmt ? trace.program.writesOf(stmt) : []) {
        const { base, path } = accessOf(target);
        if (stmt && changed.includes(fieldsIn(path)[0] ?? '')) this.#bases.add(`${packageOf(stmt.func)} ${base.text}`);
      }
    }
  }

  /** Does a name stand for a struct that outlives its function? */
  isBase(stmt: Stmt, base: Expr): boolean {
    return receiverOf(stmt.func)?.name === base.text || this.#bases.has(`${packageOf(stmt.func)} ${base.text}`);
  }

  /** The path of the struct that a name stands for, if it is one of the node's and has a field. */
  ownerOf(node: number, stmt: Stmt, base: Expr, field: string): Path | undefined {
    const receiver = receiverOf(stmt.func);
    const declared = receiver?.name === base.text ? this.#trace.program.fieldsOf(receiver.type, stmt.func) : [];
    const fit = ({ struct }: { struct: Variable }) => {
      const parts = [...(struct.parts ?? [])];
      if (declared.length > 0) return parts.filter(([name]) => declared.includes(name.slice(1))).length / parts.length;
      const writers = parts.flatMap(([, { writer }]) => this.#trace.stmtAt(writer.site) ?? []);
      return writers.length === 0 || writers.some(({ func }) => packageOf(func) === packageOf(stmt.func)) ? 1 : 0;
    };
    const owners = this.#structs(node).filter(
      (each) => (each.struct.parts?.has(field) || declared.includes(field.slice(1))) && fit(each) >= 0.5,
    );
    return owners.sort((a, b) => fit(b) - fit(a) || a.path.length - b.path.length)[0]?.path;
  }

  /** The package whose statements write a variable, or those beside it. */
  packageOf(path: Path): string | undefined {
    const shared = (other: Path) => other.findIndex((segment, depth) => segment !== path[depth]) >>> 0;
    return this.#written.toSorted(
      (a, b) => Math.min(shared(b.path), path.length) - Math.min(shared(a.path), path.length),
    )[0]?.package;
  }

  /** The statements of a package that may assign a variable, a part of it, or what holds it. */
  writersOf(name: string, variable: Path): Stmt[] {
    const wanted = fieldsIn(variable.slice(1));
    const writes = this.#writes(name).filter(
      ({ fields }) => wanted.includes(fields.at(-1) ?? '') || fields.includes(wanted.at(-1) ?? ''),
    );
    return [...new Set(writes.map(({ stmt }) => stmt))];
  }

  /** A variable as it was at a moment, or else the nearest one around it. */
  at(moment: Moment, path: Path): Variable | undefined {
    const root = this.#rootAt(moment, path);
    const length = path.findLastIndex((_, last) => variableAt(root, path.slice(0, last + 1))) + 1;
    return length > 1 ? variableAt(root, path.slice(0, length)) : undefined;
  }

  /** A node's variables, as far as they overlap a path. */
  #rootAt({ step, position }: Moment, path: Path): Variable {
    const trace = this.#trace;
    const [root, boot] = [noVariables(), trace.bootOf(step)?.event ?? 0];
    const end = path.findIndex((segment) => segment.startsWith('['));
    for (const [{ event }, change] of this.#changesOf(step.node, end < 0 ? path : path.slice(0, end))) {
      if (event < boot || event > step.event) continue;
      const stmt = event === step.event ? trace.stmtAt(change[2]) : undefined;
      const isLater = stmt !== undefined && trace.stmtsIn(step).lastIndexOf(stmt) >= position;
      if (!isLater) applyChange(root, trace.code.variables.shown(change), event);
    }
    return root;
  }

  /** The execution that has last changed a variable, or a part of it. */
  writerOf(moment: Moment, path: Path): Execution | undefined {
    const trace = this.#trace;
    const { event, site = -1 } = this.at(moment, path)?.writer ?? {};
    const [step, stmt] = [trace.run.step(event), trace.stmtAt(site)];
    return step && stmt && trace.lastBefore(step === moment.step ? moment : endOf(step), [stmt]);
  }

  #changesOf(node: number, path: Path): [RecordedStep, Change][] {
    const key = `${node} ${path.join('')}`;
    let found = this.#changes.get(key);
    if (found === undefined) {
      found = [];
      for (const step of this.#trace.stepsOf(node))
        for (const change of step.changes ?? []) if (overlaps(change[0], path)) found.push([step, change]);
      this.#changes.set(key, found);
    }
    return found;
  }
}
