import type { RecordedMessage } from '../../labs/lab-test/observed-run/run-record.ts';
import { isOfRaft } from '../own-code/own-code.ts';
import { nameOf } from '../record/describe-step.ts';
import { groupName } from '../record/requests.ts';
import type { Effect } from '../source/effects.ts';
import { packageOf, type Write } from '../source/program.ts';
import {
  ANY_INDEX,
  accessOf,
  type Call,
  type Expr,
  type Func,
  isOperation,
  lastName,
  operandsOf,
  partsOf,
  type Stmt,
} from '../source/syntax.ts';
import { evaluate, resultOf, returnOf, segmentFor } from './evaluate.ts';
import { blame, examine, type Lead, type Question, scaled } from './question.ts';
import { isSameField, type Source, type Sources } from './sources.ts';
import { fieldsIn, type Path } from './state.ts';
import { byTime, type Execution, endOf, type Moment, type Trace } from './trace.ts';

type Asked<Kind> = Extract<Question, { kind: Kind }>;

/** Follows the value of an expression one step back. @see Korel & Laski 1988, dynamic slicing. */
export function whyValue(sources: Sources, asked: Asked<'value'>): Lead[] {
  const { execution, expr } = asked;
  const { base, path: own, indices } = accessOf(expr, (index) => segmentFor(evaluate(sources, execution, index)));
  const path = [...own, ...asked.path];
  const getter = sources.trace.program.getterOf(execution.stmt, expr);
  if (getter !== undefined) return ofReturn(sources, asked, [getter], undefined, asked.path);
  return [...indices.map((index) => part(0.8, asked, index)), ...ofBase(sources, asked, base, path)];
}

function part(weight: number, { execution, until }: Asked<'value'>, expr: Expr, path: Path = [], wanted?: Expr): Lead {
  return [weight, { kind: 'value', execution, expr, path, until, wanted }];
}

function ofBase(sources: Sources, asked: Asked<'value'>, base: Expr, path: Path): Lead[] {
  const { execution } = asked;
  switch (base.kind) {
    case 'name': {
      const all = sources.of(execution, base, path);
      const skipped = all.filter(({ kind }) => kind === 'skipped').length;
      const shown = `${base.text}${path[0] ?? ''}`;
      return all.flatMap((source) => ofSource(sources, asked, source, { skipped, shown }));
    }
    case 'composite': {
      const [first, ...rest] = path;
      const item = base.items.find(({ key }) => isSameField(`.${key}`, first ?? ''));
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
  const [first, second] = operands;
  if (first === undefined) return [];
  if (operator === '<-') return ofReceive(sources, asked, first, path);
  if (operator === '&&' || operator === '||') {
    // Only the operands that have decided the result matter.
    const values = operands.map((each) => evaluate(sources, asked.execution, each)?.plain);
    const isDecided = values.includes(operator === '||');
    return operands.map((each, place) =>
      part(isDecided && values[place] !== (operator === '||') ? 0.3 : 1, asked, each),
    );
  }
  if ((operator === '==' || operator === '!=') && second !== undefined) {
    const isUnequal = evaluate(sources, asked.execution, expr)?.plain === (operator === '!=');
    return [part(1, asked, first, [], isUnequal ? second : undefined), part(1, asked, second)];
  }
  const inner = operator === 'range' ? [ANY_INDEX, ...path] : ['await', '[:]', '??'].includes(operator) ? path : [];
  return operands.map((each, place) =>
    part(1, asked, each, operator === '?:' ? (place > 0 ? path : []) : place === 0 ? inner : []),
  );
}

function ofSource(
  _sources: Sources,
  asked: Asked<'value'>,
  source: Source,
  { skipped, shown }: { skipped: number; shown: string },
): Lead[] {
  const { execution: use, wanted } = asked;
  switch (source.kind) {
    case 'state':
      return [[1, { kind: 'variable', moment: use, package: packageOf(use.stmt.func), path: source.path, wanted }]];
    case 'message':
      return source.side === 'request' && source.message.from === use.step.node ? [] : [[0.8, source]];
    case 'skipped':
      return [
        [
          0.75 / Math.sqrt(skipped),
          { kind: 'missing', stmt: source.stmt, since: source.since, until: use, isOwn: true },
        ],
      ];
    case 'unset': {
      const others = source.others.toSorted((a, b) => byTime(b, a));
      const note = `${shown} is not set`;
      return [...others, use]
        .slice(0, 3)
        .map((each, place) => blame((skipped > 0 ? 0.3 : 1.2) * 0.7 ** place, each, note));
    }
    case 'argument': {
      const { execution, value, path } = source;
      const line = value.line;
      return [
        [value.kind === 'name' ? 0.4 : 1, { kind: 'blame', execution, line }],
        [0.97, { kind: 'value', execution, expr: value, path, wanted }],
      ];
    }
    case 'definition':
      return ofWrite(source.execution, source.write, source.path, {
        until: use,
        wanted,
        control: source.write.declares ? 0 : 0.85,
      });
  }
}

/** An assignment: the statement, its value, the element that it has chosen, and the reason why it ran. */
export function ofWrite(
  execution: Execution,
  { value, target }: Write,
  path: Path,
  { until, wanted, control }: { until?: Moment; wanted?: Expr | undefined; control: number },
): Lead[] {
  const isWhole = value?.kind === 'composite' || isOperation(value, '&');
  const indices = [
    ...accessOf(target).indices,
    ...(execution.stmt.kind === 'loop' ? [execution.stmt.condition ?? []].flat() : []),
  ];
  return [
    blame(isWhole && path.length > 0 ? 0.3 : 1, execution),
    ...(value === undefined ? [] : [[0.92, { kind: 'value', execution, expr: value, path, until, wanted }] as const]),
    ...indices.map((expr): Lead => [0.6, { kind: 'value', execution, expr, path: [] }]),
    [control, { kind: 'reach', execution }],
  ];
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
  if (effects.includes('load')) return lastWith(trace, execution, 'save', 0.7);
  const receiver = call.callee.kind === 'field' ? [call.callee.of] : [];
  const keepsPath =
    callees.length > 0 ||
    /^(append|slice|concat|get|at|structuredClone|Clone|copy|parse|stringify|race|then)$/.test(lastName(call.callee));
  const isElement = /^(get|at)$/.test(lastName(call.callee));
  const inputs = [...receiver, ...call.args].map((each) =>
    part(0.9, asked, each, keepsPath ? (isElement ? [ANY_INDEX, ...path] : path) : []),
  );
  return effects.includes('decode') ? [...ofDecode(trace, execution, call), ...scaled(0.5, inputs)] : inputs;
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
    ...(value
      ? [[0.95, { kind: 'value', execution, expr: value, path, until: asked.until, wanted: asked.wanted }] as const]
      : []),
    [isChosen ? 0.95 : 0, { kind: 'reach', execution, isLocal: true }],
  ];
}

/** The nth value that a function decodes is the nth that the last one has encoded. */
function ofDecode(trace: Trace, execution: Execution, call: Call): Lead[] {
  const { program } = trace;
  const callsOf = ({ stmts }: Func, effect: Effect) =>
    stmts.flatMap((stmt) =>
      program
        .callsIn(stmt)
        .flatMap((each) => (program.effectsOfCall(stmt, each).includes(effect) ? { stmt, call: each } : [])),
    );
  const place = callsOf(execution.stmt.func, 'decode').findIndex((each) => each.call === call);
  const encoders = program
    .stmtsIn(packageOf(execution.stmt.func))
    .filter((stmt) => program.effectsOf(stmt).includes('encode'));
  const last = lastAnywhere(trace, execution, encoders);
  const twin = last && callsOf(last.stmt.func, 'encode')[place];
  if (last === undefined) return [];
  if (twin === undefined) return [blame(1, last, `encodes no value for line ${execution.stmt.line}`)];
  const encoded = trace.lastRun(endOf(last.step), twin.stmt) ?? last;
  return [
    blame(0.8, encoded),
    ...twin.call.args.map((expr): Lead => [0.5, { kind: 'value', execution: encoded, expr, path: [] }]),
  ];
}

/** The last execution with an effect on a node, also before its restart. */
function lastWith(trace: Trace, moment: Moment, effect: Effect, weight: number): Lead[] {
  const last = lastAnywhere(
    trace,
    moment,
    trace.program.stmts.filter((stmt) => trace.program.effectsOf(stmt).includes(effect)),
  );
  return last === undefined ? [] : examine(weight, last);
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

/** The statements that send on a channel. Without types, those are the sends on a channel of the same name, or else of any. */
export function sendsOn({ program }: Trace, stmt: Stmt, channel: Expr): Stmt[] {
  const channelOf = ({ assignments }: Stmt) =>
    assignments.flatMap(({ target }) => (isOperation(target, '<-') ? operandsOf(target) : []))[0];
  const element = program.elementOf(stmt, channel);
  const sends = program.stmtsIn(packageOf(stmt.func)).filter((each) => {
    const other = channelOf(each);
    return (
      other !== undefined && (program.elementOf(each, other) ?? element) === (element ?? program.elementOf(each, other))
    );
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
    const proposers = program
      .stmtsIn(packageOf(execution.stmt.func))
      .filter((stmt) => program.effectsOf(stmt).includes('propose'));
    const last = isSameField(path[0] ?? '', '.Command') ? lastAnywhere(trace, execution, proposers) : undefined;
    const [command] = last
      ? program.callsIn(last.stmt).filter((call) => program.effectsOfCall(last.stmt, call).includes('propose'))
      : [];
    return last && command?.args[0]
      ? [[0.6, { kind: 'value', execution: last, expr: command.args[0], path: path.slice(1) }]]
      : [];
  }
  const sent = trace.lastBefore(until ?? execution, sendsOn(trace, execution.stmt, channel));
  const write = sent?.stmt.assignments.find(({ target }) => isOperation(target, '<-'));
  return sent && write ? ofWrite(sent, write, path[0] === '#0' ? path.slice(1) : path, { control: 0.8 }) : [];
}

/** Follows a variable to its last writer, and to the assignments that have not run since. @see Gyimóthy et al. 1999, relevant slicing. */
export function whyVariable(
  { trace, state }: Sources,
  { moment, path, wanted, package: name }: Asked<'variable'>,
): Lead[] {
  const { writer } = state.at(moment, path)?.variable ?? {};
  const writes = state.writesTo(name, path.slice(1));
  const [step, site] = [trace.run.step(writer?.event), trace.stmtOf(trace.code.statementAt(writer?.site ?? -1))];
  const recorded = step && site && trace.lastBefore(step === moment.step ? moment : endOf(step), [site]);
  // An assignment of the value that is there already changes nothing, and so has no record.
  const latest = trace.lastBefore(
    moment,
    writes.map(({ stmt }) => stmt),
    { since: recorded },
  );
  const writers = [
    ...new Map([recorded, latest].flatMap((each) => (each ? [[each.stmt, each] as const] : []))).values(),
  ];
  const boot = trace.bootOf(moment.step) ?? moment.step;
  const isInitial = writers.every((each) => each.step === boot);
  const others = writes.filter(
    ({ stmt }) => !writers.some((each) => each.stmt === stmt) && !trace.stmtsIn(boot).includes(stmt),
  );
  const targets = wanted && settersOf(trace, others, wanted);
  const skipped = targets?.length ? targets : [...new Set(others.map(({ stmt }) => stmt))];
  const since = recorded ?? { step: boot, position: 0 };
  const share = (isInitial || targets?.length ? 0.8 : 0.45) / Math.sqrt(skipped.length);
  const weight = !isInitial ? 0.8 : boot.isRestart && others.length > 0 ? 0.7 : others.length > 0 ? 0.25 : 0.35;
  const note =
    isInitial && boot.isRestart && others.length > 0
      ? `${fieldsIn(path).at(-1)?.slice(1)} is not set again after the restart`
      : undefined;
  return [
    ...writers.flatMap((execution) => {
      const own = trace.program.writesOf(execution.stmt);
      const write =
        own.find(({ target }) => fieldsIn(accessOf(target).path).some((field) => path.includes(field))) ?? own[0];
      const written = write ? accessOf(write.target).path : [];
      const last = path.lastIndexOf(fieldsIn(written).at(-1) ?? '');
      const rest = last < 0 ? path.slice(1) : path.slice(last + written.length - written.lastIndexOf(path[last]!));
      const leads = write
        ? ofWrite(execution, write, [...write.part, ...rest], { control: isInitial ? 0 : 0.8 })
        : examine(1, execution);
      return scaled(
        execution === recorded || recorded === undefined ? weight : 0.8 * weight,
        note ? [blame(0.7, execution, note), ...leads] : leads,
      );
    }),
    ...skipped.map((stmt): Lead => [share, { kind: 'missing', stmt, since, until: moment }]),
  ];
}

/** The statements that would give a variable a constant: they assign it, or pass it to a function that assigns. */
function settersOf({ program }: Trace, writes: readonly { stmt: Stmt; write: Write }[], { text }: Expr): Stmt[] {
  const names = (exprs: readonly Expr[]) => exprs.flatMap(partsOf).some((each) => each.text === text);
  return writes.flatMap(({ stmt, write }) =>
    write.value && names([write.value])
      ? stmt
      : program.callSitesOf(stmt.func).flatMap((site) => (site.call && names(site.call.args) ? site.stmt : [])),
  );
}

/** Follows a field of a message to the node that has filled it. */
export function whyMessage({ trace }: Sources, { message, side, path }: Asked<'message'>): Lead[] {
  const execution = side === 'request' ? senderOf(trace, message) : replierOf(trace, message);
  if (execution === undefined) return [];
  const { stmt } = execution;
  const isGo = execution.step.goroutines !== undefined;
  if (side === 'request') {
    const expr = trace.program
      .callsIn(stmt)
      .find((call) => trace.program.effectsOfCall(stmt, call).includes('send'))
      ?.args.at(isGo ? -2 : -1);
    return expr ? [[1, { kind: 'value', execution, expr, path }]] : [];
  }
  if (!isGo)
    return [
      [
        1,
        {
          kind: 'value',
          execution,
          expr: stmt.values[0] ?? nameIn(stmt, ''),
          path,
          until: endOf(trace.run.step(message.replied) ?? execution.step),
        },
      ],
      [0.8, { kind: 'reach', execution, isLocal: true }],
    ];
  const end = { ...execution, ...trace.endOfTurn(execution) };
  return [
    [1, { kind: 'value', execution: end, expr: nameIn(stmt, stmt.func.params[1] ?? ''), path }],
    [0.6, { kind: 'reach', execution, isLocal: true }],
  ];
}

function nameIn({ at, line }: Stmt, text: string): Expr {
  return { kind: 'name', text, at, end: at, line };
}

/** The execution that has sent a message: the calls of a step send its messages in order. */
export function senderOf(trace: Trace, message: RecordedMessage): Execution | undefined {
  const step = trace.run.step(message.sent);
  if (step?.sends === undefined) return undefined;
  const calls = trace.executionsIn(step).filter(({ stmt }) => trace.program.effectsOf(stmt).includes('send'));
  const place = step.sends.findIndex(
    (each) =>
      trace.run.record.messages[each]?.args === message.args && trace.run.record.messages[each]?.to === message.to,
  );
  return calls.at(place - step.sends.length) ?? calls.at(-1);
}

/** The last statement of the handler that has answered a message. */
export function replierOf(trace: Trace, message: RecordedMessage): Execution | undefined {
  const [arrival, step] = [trace.run.step(message.arrived), trace.run.step(message.replied)];
  const funcs = arrival ? trace.stmtsIn(arrival).flatMap((stmt) => stmt?.func ?? []) : [];
  const handler = funcs.find(({ name }) => name === nameOf(message)) ?? funcs[0];
  return (
    step &&
    handler &&
    trace.lastBefore(
      endOf(step),
      handler.stmts.filter(({ kind }) => kind !== 'defer'),
    )
  );
}
