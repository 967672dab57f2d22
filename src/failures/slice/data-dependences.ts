import { power } from '../../base/portable-math.ts';
import type { Path } from '../own-code/variable.ts';
import { groupName } from '../record/requests.ts';
import { isOfRaft } from '../source/is-of-raft.ts';
import { type Program, packageOf } from '../source/program.ts';
import {
  ANY_INDEX,
  accessOf,
  type Call,
  type Expr,
  exprsOf,
  type Func,
  isOperation,
  lastName,
  operandsOf,
  type Stmt,
} from '../source/syntax.ts';
import {
  type Asked,
  askValue,
  askWhyNotRun,
  askWhyRan,
  blame,
  examine,
  type Lead,
  ofWrite,
  scaled,
} from './question.ts';
import { resultOf, returnOf } from './returns.ts';
import { isSameField, type Source, type Sources } from './sources.ts';
import { byTime, type Execution, endOf, type Moment, type Trace } from './trace.ts';

/** Library functions whose result is an element of their receiver, holds their argument as one, or has the parts of their input. */
const GETS_ELEMENT = /^(get|at|find|findLast|pop|shift)$/;
const ADDS_ELEMENT = /^(append|push|set|add)$/;
const COPIES = /^(slice|concat|structuredClone|Clone|copy|parse|stringify|race|then|resolve)$/;

/** Follows the value of an expression one step back. @see Korel & Laski 1988, dynamic slicing. */
export function whyValue(sources: Sources, asked: Asked<'value'>): Lead[] {
  const { execution, expr } = asked;
  const { base, path: own, indices } = accessOf(expr);
  const path = [...own, ...asked.path];
  const getter = sources.trace.program.getterOf(execution.stmt, expr);
  if (getter !== undefined) return ofReturn(sources, asked, [getter], undefined, asked.path);
  return [...indices.map((index) => part(0.8, asked, index)), ...ofBase(sources, asked, base, path)];
}

function part(weight: number, { execution, until }: Asked<'value'>, expr: Expr, path: Path = []): Lead {
  return askValue(weight, execution, expr, path, until);
}

function ofBase(sources: Sources, asked: Asked<'value'>, base: Expr, path: Path): Lead[] {
  const { execution } = asked;
  switch (base.kind) {
    case 'name': {
      const all = sources.of(execution, base, path);
      const skipped = all.filter(({ kind }) => kind === 'skipped').length;
      const shown = `${base.text}${path[0] ?? ''}`;
      return all.flatMap((source) => ofSource(asked, source, { skipped, shown }));
    }
    case 'composite': {
      const [first, ...rest] = path;
      const fields = sources.trace.program.fieldsOf(base.type ?? '', execution.stmt.func);
      const item = base.items.find(({ key }, place) => isSameField(`.${key ?? fields[place]}`, first ?? ''));
      const lead = (weight: number, value: Expr, inner: Path): Lead[] => [
        [weight, { kind: 'blame', execution, line: value.line }],
        part(weight, asked, value, inner),
      ];
      if (item !== undefined) return lead(1, item.value, rest);
      if (first?.startsWith('.') && base.items.length > 0 && base.items.every(({ key }) => key !== undefined))
        return [blame(0.5, execution, `does not set ${first.slice(1)}`)];
      const listed = base.items[Number(first?.startsWith('#') ? first.slice(1) : Number.NaN)];
      return (listed ? [listed] : base.items).flatMap(({ key, value }) =>
        lead(listed ? 1 : 0.6, value, key === undefined && !listed ? path : []),
      );
    }
    case 'call':
      return ofCall(sources, asked, base, path);
    case 'operation':
      return ofOperation(sources, asked, base, path);
    case 'function':
      // A comparison for `sort`, or a predicate for `filter`.
      return base.func.stmts.flatMap((stmt) => {
        const last = sources.trace.lastRun(sources.trace.after(execution), stmt, { since: execution });
        return last === undefined ? [] : examine(0.9, last);
      });
    default:
      return [];
  }
}

function ofOperation(
  sources: Sources,
  asked: Asked<'value'>,
  expr: Extract<Expr, { kind: 'operation' }>,
  path: Path,
): Lead[] {
  const { operator, operands } = expr;
  const [first] = operands;
  if (first === undefined) return [];
  if (operator === '<-') return ofReceive(sources, asked, first, path);
  const inner = operator === 'range' ? [ANY_INDEX, ...path] : ['await', '[:]', '??'].includes(operator) ? path : [];
  return operands.map((each, place) =>
    part(1, asked, each, operator === '?:' ? (place > 0 ? path : []) : place === 0 ? inner : []),
  );
}

function ofSource(
  asked: Asked<'value'>,
  source: Source,
  { skipped, shown }: { skipped: number; shown: string },
): Lead[] {
  const { execution: use } = asked;
  switch (source.kind) {
    case 'state':
      return [[1, { kind: 'variable', moment: use, package: packageOf(use.stmt.func), path: source.path }]];
    case 'message':
      return source.side === 'request' && source.message.from === use.step.node ? [] : [[0.8, source]];
    case 'skipped':
      return [askWhyNotRun(0.75 / Math.sqrt(skipped), source.stmt, { since: source.since, until: use, isOwn: true })];
    case 'unset': {
      // The assignment belongs with those of the other fields.
      const others = source.others.toSorted(byTime);
      const note = `${shown} is not set`;
      const places = [
        others.findLast(({ stmt }) => stmt.func === use.stmt.func) ?? others.at(-1) ?? use,
        others[0],
        others.at(-1),
        use,
      ];
      return places.flatMap((each, place) =>
        each ? [blame((skipped > 0 ? 0.45 : 1.3) * power(0.75, place), each, note)] : [],
      );
    }
    case 'argument': {
      const { execution, value, path } = source;
      // A call is quoted whole, but a literal by its fields.
      const hasLiteral = exprsOf(execution.stmt).some(({ kind }) => kind === 'composite' || kind === 'function');
      const line = hasLiteral ? value.line : undefined;
      const isName = accessOf(value).path.length === 0 && accessOf(value).base.kind === 'name';
      return [[isName ? 0.4 : 1, { kind: 'blame', execution, line }], askValue(0.97, execution, value, path)];
    }
    case 'definition': {
      const { execution, write, path } = source;
      const text = write.value?.text ?? '';
      // A constant that only names a state or an error is never wrong.
      if (execution.stmt.func.isTopLevel && !/\d\d|\*/.test(text)) return [];
      // A pattern in the header of a function only takes its argument apart.
      if (execution.stmt.func.params.includes(text) && /^[[{]/.test(text))
        return ofWrite(execution, write, path, { until: use, control: 0 }).slice(1);
      return ofWrite(execution, write, path, { until: use, control: write.declares ? 0 : 0.85 });
    }
  }
}

function ofCall(sources: Sources, asked: Asked<'value'>, call: Call, path: Path): Lead[] {
  const { trace } = sources;
  const { execution, until } = asked;
  const effects = trace.program.effectsOfCall(execution.stmt, call);
  const callees = trace.program.calleesOf(execution.stmt, call);
  const returned = ofReturn(sources, asked, callees, call, path);
  // A lab trusts the one below it, which has its own obligations.
  const isBelow = callees.some((each) => isOfRaft(each) && !isOfRaft(execution.stmt.func));
  if (returned.length > 0) return scaled(isBelow ? 0.2 : 1, returned);
  if (effects.includes('send')) {
    const message = execution.step.goroutines ? undefined : sources.replyTo(execution, until ?? endOf(execution.step));
    return message ? [[0.8, { kind: 'message', message, side: 'reply', path }]] : [];
  }
  const name = lastName(call.callee);
  if (name === 'Promise') return ofPromise(trace, asked, path);
  const receiver = call.callee.kind === 'field' ? [call.callee.of] : [];
  return [...receiver, ...call.args].map((each) => {
    const isHolder = receiver.includes(each) || (name === 'append' && each === call.args[0]);
    if (GETS_ELEMENT.test(name)) return part(0.9, asked, each, isHolder ? [ANY_INDEX, ...path] : []);
    if (ADDS_ELEMENT.test(name))
      return part(isHolder ? 0.6 : 1, asked, each, isHolder ? path : path.slice(Number(path[0]?.startsWith('['))));
    return part(0.9, asked, each, callees.length > 0 || COPIES.test(name) ? path : []);
  });
}

function ofReturn(
  { trace }: Sources,
  asked: Asked<'value'>,
  callees: readonly Func[],
  call: Call | undefined,
  wanted: Path,
): Lead[] {
  const execution = returnOf(trace, asked.execution, callees, call, asked.until);
  if (execution === undefined) return [];
  const { value, path } = resultOf(execution, wanted);
  const isChosen = execution.stmt.func.stmts.filter(({ kind }) => kind === 'return').length > 1;
  return [
    blame(0.95, execution),
    ...(value ? [askValue(0.95, execution, value, path, asked.until)] : []),
    askWhyRan(isChosen ? 1.2 : 0, execution, { isLocal: true }),
  ];
}

/** The statements that send on a channel. Without types, those are the sends on a channel of the same name, or else of any. */
function sendsOn(program: Program, stmt: Stmt, channel: Expr): Stmt[] {
  const channelOf = ({ assignments }: Stmt) =>
    assignments.flatMap(({ target }) => (isOperation(target, '<-') ? operandsOf(target) : []))[0];
  const element = program.elementOf(stmt, channel);
  const sends = program.stmtsIn(packageOf(stmt.func)).filter((each) => {
    const other = channelOf(each);
    const type = other && program.elementOf(each, other);
    return other !== undefined && (type === undefined || element === undefined || type === element);
  });
  const named = sends.filter(
    (each) => lastName(channel) !== '' && lastName(channelOf(each) ?? channel) === lastName(channel),
  );
  return named.length > 0 ? named : sends;
}

function ofReceive({ trace }: Sources, { execution, until }: Asked<'value'>, channel: Expr, path: Path): Lead[] {
  const { program } = trace;
  if (program.elementOf(execution.stmt, channel) === 'ApplyMsg' && !isOfRaft(execution.stmt.func)) {
    // A command comes out of the log as a leader has put it in.
    const proposers = program.stmtsIn(packageOf(execution.stmt.func)).filter((stmt) => program.does(stmt, 'propose'));
    const last = isSameField(path[0] ?? '', '.Command') ? lastAnywhere(trace, execution, proposers) : undefined;
    const [command] = last
      ? program.callsIn(last.stmt).filter((call) => program.effectsOfCall(last.stmt, call).includes('propose'))
      : [];
    return last && command?.args[0] ? [askValue(0.6, last, command.args[0], path.slice(1))] : [];
  }
  const sent = trace.lastBefore(until ?? execution, sendsOn(program, execution.stmt, channel));
  const write = sent?.stmt.assignments.find(({ target }) => isOperation(target, '<-'));
  return sent && write ? ofWrite(sent, write, path[0] === '#0' ? path.slice(1) : path, { control: 0.6 }) : [];
}

/** A promise has the value with which its `resolve` was last called, which the student has kept as a value. */
function ofPromise(trace: Trace, { execution, until }: Asked<'value'>, path: Path): Lead[] {
  const { program } = trace;
  const resolvingIn = (stmt: Stmt) =>
    program
      .callsIn(stmt)
      .find((call) => program.effectsOfCall(stmt, call).includes('callback') && call.args.length === 1);
  const stmts = program.stmtsIn(packageOf(execution.stmt.func)).filter(resolvingIn);
  const last = trace.lastBefore(until ?? endOf(execution.step), stmts, { since: execution });
  const expr = last && resolvingIn(last.stmt)?.args[0];
  return last && expr ? [askValue(1, last, expr, path), askWhyRan(0.6, last)] : [];
}

/** The last execution on a node in any of its lives, or else on another node of its group. */
function lastAnywhere(trace: Trace, { step, position }: Moment, stmts: readonly Stmt[]): Execution | undefined {
  const { run } = trace;
  const group = [...run.record.nodes.keys()].filter((node) => groupName(run, node) === groupName(run, step.node));
  const lastOn = (node: number) => {
    const [first] = trace.stepsOf(node);
    const end = node === step.node ? { step, position } : { step: { ...step, node }, position: 0 };
    return first && trace.lastBefore(end, stmts, { since: { step: first, position: 0 } });
  };
  return (
    lastOn(step.node) ??
    group
      .flatMap((node) => lastOn(node) ?? [])
      .sort(byTime)
      .at(-1)
  );
}
