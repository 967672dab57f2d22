import { remembered } from '../../base/remembered.ts';
import type { RecordedMessage } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { Path } from '../own-code/variable.ts';
import { nameOf } from '../record/describe-step.ts';
import type { Write } from '../source/program.ts';
import {
  ANY_INDEX,
  accessOf,
  blockOf,
  type Expr,
  exprsOf,
  type Func,
  isOperation,
  type Stmt,
} from '../source/syntax.ts';
import { State } from './state.ts';
import { byTime, type Execution, type Moment, type Trace } from './trace.ts';

/** A place from which a variable has its value. `path` leads from the value there to the part that was asked for. */
export type Source =
  | { kind: 'definition'; execution: Execution; write: Write; path: Path }
  | { kind: 'argument'; execution: Execution; value: Expr; path: Path }
  | { kind: 'state'; path: Path }
  | { kind: 'message'; message: RecordedMessage; side: 'request' | 'reply'; path: Path }
  /** An assignment that has not run since the variable was declared. */
  | { kind: 'skipped'; stmt: Stmt; since: Moment }
  /** A field that nothing has assigned. `others` have assigned the fields beside it. */
  | { kind: 'unset'; others: readonly Execution[] };

/** A statement that assigns a variable or a part of it, perhaps in a function to which the variable is passed. */
interface Definition {
  stmt: Stmt;
  write: Write;
  path: Path;
}

/** A variable is followed into so many calls. */
const CALLS_MAX = 3;

/** Finds the reaching definitions of a variable in a run: the source names the candidates, and the trace tells which ran last. */
export class Sources {
  readonly trace: Trace;
  readonly state: State;
  readonly #definitions = remembered((declaration: Stmt | Func) =>
    remembered((name: string) => this.#findDefinitions(declaration, name, 0)),
  );

  constructor(trace: Trace) {
    this.trace = trace;
    this.state = new State(trace);
  }

  /** The last one comes first. */
  of(use: Execution, name: Expr, path: Path): Source[] {
    const { trace, state } = this;
    const owner =
      path[0] && state.isBase(use.stmt, name) ? state.ownerOf(use.step.node, use.stmt, name, path[0]) : undefined;
    if (owner !== undefined) return [{ kind: 'state', path: [...owner, ...path] }];
    const declaration = trace.program.declarationOf(use.stmt, name);
    if (declaration === undefined) return [];
    const [func, isLocal] = 'kind' in declaration ? [declaration.func, true] : [declaration, false];
    if (isLocal && func.isTopLevel) {
      const writes = trace.program.writesOf(declaration as Stmt).filter(({ target }) => target.text === name.text);
      const execution = { ...use, stmt: declaration as Stmt, outcome: undefined };
      return writes.map((write) => ({ kind: 'definition', execution, write, path }));
    }
    const home = this.#homeOf(use, func);
    const start = (isLocal ? this.#runOf(home, declaration as Stmt) : undefined) ?? trace.entryOf(home);
    const all = this.#definitions(declaration)(name.text).map((definition) => {
      const { stmt } = definition;
      const execution = this.#runOf(stmt.func === func ? home : use, stmt, start, stmt.func.outer === undefined);
      return { ...definition, execution };
    });
    const own = all.filter((each) => mayOverlap(each.path, path));
    const runs = own.flatMap(({ execution, ...rest }) => (execution ? { ...rest, execution } : []));
    const sources: Source[] = [];
    const skipped = own.filter(({ execution, write }) => execution === undefined && write.rpc === undefined);
    const done = () => [...sources, ...skipped.map(({ stmt }): Source => ({ kind: 'skipped', stmt, since: start }))];
    const others = all.flatMap((each) => (each.execution && !own.includes(each) ? each.execution : []));
    for (const { execution, write, path: written } of runs.sort((a, b) => byTime(b.execution, a.execution))) {
      const isWhole = !write.isPartial && written.length <= path.length && !written.includes(ANY_INDEX);
      const rest = path.slice(written.length);
      const message = write.rpc && this.replyTo(execution, use);
      if (message && write.rpc) sources.push({ kind: 'message', message, side: write.rpc, path: rest });
      if (write.rpc === undefined)
        sources.push({ kind: 'definition', execution, write, path: [...write.part, ...rest] });
      if (write.rpc === 'request' || !isWhole) continue;
      if (!own.some((each) => each.write.rpc === 'reply') && rest[0]?.startsWith('.') && isBlank(write.value))
        sources.push({ kind: 'unset', others });
      return done();
    }
    if (!isLocal) sources.push(...this.#ofParameter(home, name.text, path, others));
    return done();
  }

  /** The RPC of which a goroutine has last had a reply, from one of its calls until a later moment. */
  replyTo(call: Execution, until: Moment): RecordedMessage | undefined {
    const { run } = this.trace;
    const goroutine = this.trace.goroutineAt(call);
    const step = this.trace.stepsOf(call.step.node).findLast((each) => {
      if (each.told !== 'reply' || each.event > until.step.event || each.event < call.step.event) return false;
      return goroutine === undefined
        ? run.messageOf(each)?.sent === call.step.event
        : each.goroutines?.[0] === goroutine;
    });
    return step && run.messageOf(step);
  }

  /** The execution in the function that declares a variable, from which a literal in it has been called or started. */
  #homeOf(use: Execution, func: Func): Execution {
    const { outer } = use.stmt.func;
    if (use.stmt.func === func || outer === undefined) return use;
    const caller = this.trace.callerOf(use)?.execution;
    const isInside = caller !== undefined && caller.stmt.func === outer.func;
    const made = isInside ? caller : this.trace.lastRun(use, outer);
    return this.#homeOf(made ?? { step: use.step, position: use.position, stmt: outer }, func);
  }

  #runOf(use: Execution, stmt: Stmt, since?: Moment, isOwn = true): Execution | undefined {
    // A header declares variables for its own condition.
    if (stmt === use.stmt && stmt.kind !== 'plain') return use;
    const found = this.trace.lastRun(use, stmt, { isOwn, since });
    // The compiler may move a statement behind the use of its value, where a panic keeps it from showing.
    const isPassed = stmt.kind === 'plain' && stmt.at < use.stmt.at && blockOf(use.stmt).includes(stmt);
    if (found === undefined && isPassed) return { ...use, stmt, outcome: undefined };
    return found && stmt.func === use.stmt.func ? { ...found, caller: use.caller } : found;
  }

  #ofParameter(use: Execution, name: string, path: Path, others: readonly Execution[]): Source[] {
    const { trace } = this;
    const { func } = use.stmt;
    const place = func.params.indexOf(name);
    const { execution, call } = trace.callerOf(use) ?? {};
    if (execution === undefined) {
      const { step } = trace.entryOf(use);
      const message = step.told === 'rpc' ? trace.run.messageOf(step) : undefined;
      if (message === undefined || place < 0 || handlerOf(trace, message) !== func) return [];
      return [place === 0 ? { kind: 'message', message, side: 'request', path } : { kind: 'unset', others }];
    }
    if (call === undefined) {
      // A callback gets the elements of a list, or the value of a promise.
      const isIt = (arg: Expr) => arg.kind === 'function' && arg.func === func;
      const { callee } = trace.program.callsIn(execution.stmt).find(({ args }) => args.some(isIt)) ?? {};
      return callee?.kind === 'field' ? [{ kind: 'argument', execution, value: callee.of, path }] : [];
    }
    const receiver = call.callee.kind === 'field' && func.receiver?.name === name ? call.callee.of : undefined;
    const value = place >= 0 ? call.args[place] : receiver;
    return value === undefined ? [] : [{ kind: 'argument', execution, value, path }];
  }

  #findDefinitions(declaration: Stmt | Func, name: string, calls: number): Definition[] {
    const { program } = this.trace;
    const home = 'kind' in declaration ? declaration.func : declaration;
    const isWithin = ({ outer }: Func): boolean => outer !== undefined && (outer.func === home || isWithin(outer.func));
    const stmts = program
      .funcsIn(home.file)
      .flatMap((func) => (func === home || home.isTopLevel || isWithin(func) ? func.stmts : []));
    return stmts
      .filter(({ text }) => text.includes(name))
      .flatMap((stmt) => {
        const pathTo = (expr: Expr) => {
          const { base, path } = accessOf(expr);
          return base.kind === 'name' && base.text === name && program.declarationOf(stmt, base) === declaration
            ? path
            : undefined;
        };
        const direct = program.writesOf(stmt).flatMap((write) => {
          const path = pathTo(write.target);
          // A function that assigns to its parameter leaves the caller's variable as it is.
          return path === undefined || (calls > 0 && write.target.kind === 'name' && !write.rpc && !write.isPartial)
            ? []
            : { stmt, write, path };
        });
        const passed = (calls < CALLS_MAX && stmt.kind !== 'go' ? program.callsIn(stmt) : []).flatMap((call) =>
          program.calleesOf(stmt, call).flatMap((callee) => {
            const receiver = call.callee.kind === 'field' ? call.callee.of : undefined;
            const pairs = [
              ...call.args.map((arg, at) => [arg, callee.params[at]] as const),
              [receiver, callee.receiver?.name] as const,
            ];
            return pairs.flatMap(([arg, param]) => {
              const path = arg && pathTo(arg);
              const inner = path && param ? this.#findDefinitions(callee, param, calls + 1) : [];
              return inner.map((each) => ({ ...each, path: [...(path ?? []), ...each.path] }));
            });
          }),
        );
        return [...direct, ...passed];
      });
  }
}

/** The function that has the name of an RPC, or else the first one that has run on its arrival. */
export function handlerOf(trace: Trace, message: RecordedMessage): Func | undefined {
  const arrival = trace.run.step(message.arrived);
  const funcs = arrival ? trace.stmtsIn(arrival).flatMap((stmt) => stmt?.func ?? []) : [];
  return funcs.find(({ name }) => name === nameOf(message)) ?? funcs[0];
}

/** Messages spell their fields with a small letter. */
export function isSameField(a: string, b: string): boolean {
  return a.toLowerCase() === b.toLowerCase();
}

/** The value that a statement gives to a field, in a literal or an assignment. */
export function valueGiven(stmt: Stmt, field: string): Expr | undefined {
  return [
    ...exprsOf(stmt).flatMap((expr) => (expr.kind === 'composite' ? expr.items : [])),
    ...stmt.assignments.map(({ target, value }) => ({ key: target.kind === 'field' ? target.name : '', value })),
  ].find(({ key = '' }) => isSameField(key, field))?.value;
}

function mayOverlap(a: Path, b: Path): boolean {
  return a.every(
    (segment, depth) =>
      depth >= b.length || isSameField(segment, b[depth]!) || (segment[0] === '[' && b[depth]![0] !== '.'),
  );
}

/** `T{}`, `new(T)`, or no value at all. */
function isBlank(value: Expr | undefined): boolean {
  if (value?.kind === 'operation' && isOperation(value, '&')) return isBlank(value.operands[0]);
  if (value?.kind === 'call') return value.callee.text === 'new';
  return value === undefined || (value.kind === 'composite' && value.items.length === 0);
}
