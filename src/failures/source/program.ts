import { groupBy } from '../../base/group-by.ts';
import { remembered } from '../../base/remembered.ts';
import { languageOf } from '../../languages/readers.ts';
import { CHANGES_ARGUMENT, CHANGES_RECEIVER, type Effect, effectsOfFunction, OF_LOWER_LAB } from './effects.ts';
import { isOfRaft } from './is-of-raft.ts';
import { parse } from './parse.ts';
import {
  type Assignment,
  accessOf,
  blockOf,
  type Call,
  type Expr,
  exprsOf,
  type Func,
  isOperation,
  lastName,
  receiverOf,
  type SourceTree,
  type Stmt,
} from './syntax.ts';

/** An assignment, or a change that a library makes to a variable. */
export interface Write extends Assignment {
  /** Does the target keep a part of its value? */
  isPartial?: true;
  /** In Go an RPC fills its reply. It leaves the request as it is, but shows its value. */
  rpc?: 'request' | 'reply';
}

export interface CallSite {
  stmt: Stmt;
  /** Absent: the function is only handed on here, as to a timer. */
  call: Call | undefined;
}

/** The hand-out's own code, which counts as a library. */
const PERSISTER = /(^|[/\\])persister\.go$/;

/** The same text for all files whose names see each other. */
export function packageOf({ file }: Pick<Func, 'file'>): string {
  return languageOf(file).packageOf(file);
}

/** The student's source: its declarations, calls and effects. Without types, a call is resolved by name and arity. */
export class Program {
  readonly funcs: readonly Func[];
  readonly stmts: readonly Stmt[];
  readonly #trees: ReadonlyMap<string, SourceTree>;
  readonly #byName: ReadonlyMap<string, readonly Func[]>;
  readonly callsIn = remembered((stmt: Stmt): Call[] => exprsOf(stmt).filter((each) => each.kind === 'call'));
  readonly stmtsIn = remembered((name: string): Stmt[] => this.stmts.filter(({ func }) => packageOf(func) === name));
  readonly writesOf = remembered((stmt: Stmt): Write[] => [
    ...stmt.assignments,
    ...this.callsIn(stmt).flatMap((call) => this.#writesBy(stmt, call)),
  ]);
  readonly effectsOf = remembered((stmt: Stmt): Effect[] => [
    ...this.callsIn(stmt).flatMap((call) => this.effectsOfCall(stmt, call)),
    ...this.#effectsOfSyntax(stmt),
  ]);
  readonly callSitesOf = remembered((func: Func): CallSite[] => this.#findCallSites(func));
  /** By package and name: the declarations outside functions. */
  readonly #globals: ReadonlyMap<string, Stmt>;

  /** @param sources name of a file → its text. @param others files of which only the declarations count. */
  constructor(sources: ReadonlyMap<string, string>, others: readonly { name: string; text: string }[] = []) {
    const all = [...sources, ...others.map(({ name, text }) => [name, text] as const)];
    this.#trees = new Map(all.map(([file, text]) => [file, parse(file, text)]));
    this.funcs = [...sources.keys()].flatMap((file) => (PERSISTER.test(file) ? [] : this.funcsIn(file)));
    this.stmts = this.funcs.flatMap(({ stmts }) => stmts);
    this.#byName = groupBy(this.funcs, ({ name }) => name);
    const declarations = [...this.#trees.values()].flatMap(({ funcs }) => funcs[0]?.body ?? []);
    this.#globals = new Map(
      declarations.flatMap((stmt) =>
        stmt.assignments.map(({ target }) => [`${packageOf(stmt.func)} ${target.text}`, stmt]),
      ),
    );
  }

  /** With the top level of the file, which comes first. */
  funcsIn(file: string): readonly Func[] {
    return this.#trees.get(file)?.funcs ?? [];
  }

  /** The innermost function with a name that holds a line. */
  funcAt({ file, line }: { file: string; line: number }): Func | undefined {
    const around = this.funcsIn(file).filter((each) => each.name && each.firstLine <= line && line <= each.lastLine);
    return around.sort((a, b) => a.firstLine - b.firstLine).at(-1);
  }

  fieldsOf(type: string, near: Func): readonly string[] {
    return this.#treesNear(near).flatMap(({ types }) => types.get(type) ?? []);
  }

  /** The statement or the function that declares a name, as a statement sees it. */
  declarationOf(stmt: Stmt, name: Expr): Stmt | Func | undefined {
    const declares = (each: Stmt) =>
      each.assignments.some(
        ({ target, value, declares }) => declares && target.text === name.text && (value?.end ?? target.end) <= name.at,
      );
    if (stmt.assignments.some(({ target, declares }) => declares && target === name)) return stmt;
    for (let at: Stmt | undefined = stmt; at !== undefined; at = at.parent ?? at.func.outer) {
      const inner = at;
      const found = declares(inner)
        ? inner
        : blockOf(inner).findLast((each) => each.at < inner.at && each.kind === 'plain' && declares(each));
      const { params, results, receiver } = inner.func;
      if (found !== undefined) return found;
      if (inner.parent === undefined && [...params, ...results, receiver?.name].includes(name.text)) return inner.func;
    }
    return this.#globals.get(`${packageOf(stmt.func)} ${name.text}`);
  }

  /** The student's functions that a call may reach. Those of its own package hide the others. */
  calleesOf({ func }: Stmt, { callee, args }: Call): Func[] {
    const { hasExactCalls } = languageOf(func.file);
    if (callee.kind === 'function') return [callee.func];
    const fits = (each: Func) => each !== func && (!hasExactCalls || each.params.length === args.length);
    const named = lastName(callee) === '' ? [] : (this.#byName.get(lastName(callee)) ?? []).filter(fits);
    const isMethod = (each: Func) => each.receiver !== undefined && each.name !== each.receiver.type;
    const own = named.filter(
      (each) =>
        packageOf(each) === packageOf(func) &&
        (callee.kind === 'field' ? isMethod(each) || !hasExactCalls : !isMethod(each)),
    );
    return own.length > 0 ? own : named.filter((each) => packageOf(each) !== packageOf(func) && !isOfRaft(func));
  }

  /** The student's functions that any call of a statement may reach. */
  calledBy(stmt: Stmt): Func[] {
    return this.callsIn(stmt).flatMap((call) => this.calleesOf(stmt, call));
  }

  /** Has a statement one of these effects? */
  does(stmt: Stmt, ...effects: Effect[]): boolean {
    return this.effectsOf(stmt).some((effect) => effects.includes(effect));
  }

  getterOf({ func }: Stmt, expr: Expr): Func | undefined {
    const named = expr.kind === 'field' ? this.#byName.get(expr.name) : undefined;
    return named?.find((each) => each.isGetter && each !== func && packageOf(each) === packageOf(func));
  }

  effectsOfCall(stmt: Stmt, call: Call): Effect[] {
    const { appliesOnChannel } = languageOf(stmt.func.file);
    const effects = effectsOfFunction(lastName(call.callee)).filter(
      (effect) => !appliesOnChannel || effect !== 'apply',
    );
    const callees = this.calleesOf(stmt, call);
    // A conversion is written like a call.
    if (call.callee.text === 'int') return [];
    if (call.callee.kind === 'name' && callees.length === 0 && this.declarationOf(stmt, call.callee))
      return ['callback'];
    // Lists have `map` and `reduce`, too, which take a function.
    if (call.args.some(({ kind }) => kind === 'function') && effects.includes('callback')) return [];
    if (call.callee.text === 'Promise.resolve') return [];
    // A student's method may wrap the library's of the same name, and is then called on the receiver itself.
    const { base, path } = accessOf(call.callee);
    const isOwn =
      callees.length > 0 && (path.length === 0 || (path.length === 1 && base.text === receiverOf(stmt.func)?.name));
    const isBelow = callees.every((each) => packageOf(each) !== packageOf(stmt.func));
    return effects.filter((effect) => (OF_LOWER_LAB.includes(effect) ? isBelow : !isOwn || isBelow));
  }

  /** The type of a channel's elements; undefined if that is unknown. */
  elementOf({ func }: Stmt, channel: Expr): string | undefined {
    return this.#treesNear(func).flatMap(({ channels }) => channels.get(lastName(channel)) ?? [])[0];
  }

  #treesNear(func: Func): SourceTree[] {
    return [...this.#trees].flatMap(([file, tree]) => (packageOf({ file }) === packageOf(func) ? tree : []));
  }

  #effectsOfSyntax(stmt: Stmt): Effect[] {
    const sent = stmt.assignments.find(({ target }) => isOperation(target, '<-'));
    if (sent?.target.kind === 'operation') {
      const isApply =
        isOfRaft(stmt.func) && sent.target.operands.some((each) => this.elementOf(stmt, each) === 'ApplyMsg');
      return isApply ? ['apply', 'wait'] : ['wake', 'wait'];
    }
    const ranged = stmt.kind === 'loop' && isOperation(stmt.values[0], 'keys') ? exprsOf(stmt) : [];
    const waits = exprsOf(stmt).some((each) => isOperation(each, '<-', 'await'));
    return waits || stmt.kind === 'select' || ranged.some((each) => this.elementOf(stmt, each)) ? ['wait'] : [];
  }

  #writesBy(stmt: Stmt, call: Call): Write[] {
    const { callee, args } = call;
    const write = (target: Expr | undefined, more: Partial<Write> = { isPartial: true }): Write[] =>
      target === undefined ? [] : [{ target, value: call, part: [], declares: false, ...more }];
    const effects = this.effectsOfCall(stmt, call);
    if (effects.includes('send'))
      return languageOf(stmt.func.file).fillsReply
        ? [...write(args.at(-2), { rpc: 'request' }), ...write(args.at(-1), { rpc: 'reply' })]
        : [];
    if (effects.length === 0 && this.calleesOf(stmt, call).length > 0 && accessOf(callee).path.length <= 1) return [];
    const pointers = args.filter((each) => isOperation(each, '&') && !/^(Load|New)/.test(lastName(callee)));
    if (effects.includes('decode')) return pointers.flatMap((each) => write(each, {}));
    if (callee.kind === 'field' && CHANGES_RECEIVER.test(callee.name)) return write(callee.of);
    return CHANGES_ARGUMENT.test(lastName(callee)) ? write(args[0]) : pointers.flatMap((each) => write(each));
  }

  #findCallSites(func: Func): CallSite[] {
    return (func.name === '' ? (func.outer ? [func.outer] : []) : this.stmts)
      .filter(({ text }) => text.includes(func.name))
      .flatMap((stmt): CallSite[] => {
        const calls = this.callsIn(stmt).filter((call) => this.calleesOf(stmt, call).includes(func));
        const isIt = (expr: Expr) =>
          expr.kind === 'function' ? expr.func === func : func.name !== '' && lastName(expr) === func.name;
        const isHanded =
          this.callsIn(stmt).some(({ args }) => args.some(isIt)) &&
          !this.fieldsOf(func.receiver?.type ?? '', func).includes(func.name);
        const isUsed = isHanded || exprsOf(stmt).some((each) => this.getterOf(stmt, each) === func);
        return calls.length > 0 || !isUsed ? calls.map((call) => ({ stmt, call })) : [{ stmt, call: undefined }];
      });
  }
}
