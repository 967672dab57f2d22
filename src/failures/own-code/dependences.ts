import { OUTCOME } from '../../harness/nodes/variables/line-log.ts';
import type { CodeOfRun, Execution } from './code-of-run.ts';
import { isOfRaft, type Statement } from './own-code.ts';
import { type Assignment, CHANNEL, callsIn, itemsAfter, type Name, namesReadIn } from './syntax.ts';

/** An execution, or the part of it that matters to a later one. */
export interface Use extends Execution {
  /** The expression that matters, such as one argument of a call; absent: the whole statement. */
  text?: string | undefined;
  /** The field that matters, if the statement has a struct as its value. */
  field?: string | undefined;
  /** The position of the result that matters, if the statement assigns several. */
  result?: number | undefined;
  /** The later execution. The calls of this one have returned by then. */
  until?: Pick<Execution, 'step' | 'position'> | undefined;
}

export type Dependence =
  /** It has assigned a local variable, passed an argument or returned a result. */
  | 'value'
  /** It is a condition or a loop around the statement. */
  | 'control'
  /** It is a condition that has kept another assignment or a jump from running, or the call of the statement's function. */
  | 'potential'
  /** It is the last assignment of a field, in an earlier step or by another goroutine. */
  | 'state';

type Found = [Dependence, Use | undefined];

/** These are the same in a server that works. */
const PLUMBING = /^#?(me|dead|peers|mu|persister|servers|length)$/;

/**
 * The executions that one execution depends on directly. The source names the candidates, and the run tells which of them ran last.
 *
 * @see Korel & Laski 1988, dynamic slicing; Gyimóthy et al. 1999 for potential dependences.
 */
export function dependencesOf(code: CodeOfRun, use: Use): [Dependence, Use][] {
  const text = use.text ?? code.wholeTextOf(use.statement);
  const names = namesReadIn(text);
  const found: Found[] = [
    ...names.flatMap((name) => {
      const field = name.fields[0] ?? (names.length === 1 || /^return\b/.test(text) ? use.field : undefined);
      return sourcesOf(code, use, name, field);
    }),
    ...callsIn(text).map((name): Found => ['value', returnOf(code, use, name)]),
    ...conditionsOf(code, use),
  ];
  return found.filter((each): each is [Dependence, Use] => each[1] !== undefined);
}

function sourcesOf(code: CodeOfRun, use: Use, name: Name, field: string | undefined): Found[] {
  const local = localSourcesOf(code, use, name.base, field);
  const last = name.fields.at(-1);
  if (last === undefined) return local;
  const isSet = ({ fields }: Assignment) => fields.at(-1) === last;
  if (PLUMBING.test(last) || local.some(([, each]) => each && code.assignmentsOf(each.statement).some(isSet)))
    return local;
  // A message has fields of the same names as the server, and others assign them.
  const writers = statementsFor(code, use).filter((each) =>
    code.assignmentsOf(each).some((one) => isSet(one) && (local.length === 0 || one.base === name.base)),
  );
  const writer = code.lastBefore(use, writers);
  const isOwn = writer?.step === use.step && (writer.turn === use.turn || last === CHANNEL);
  return [...local, [isOwn ? 'value' : 'state', writer && { ...writer, until: use }]];
}

/** The assignments of a local variable since the last one of its whole value, or since the call that has passed it. */
function localSourcesOf(code: CodeOfRun, use: Use, base: string, field: string | undefined): Found[] {
  const position = code.parametersOf(use.statement).indexOf(base);
  // A parameter that is used as a whole is mostly the server, of whose fields few matter.
  const own = (statement: Statement) =>
    code
      .assignmentsOf(statement)
      .find(
        (each) =>
          each.base === base &&
          (each.fields.length === 0 || (field === undefined ? position < 0 : each.fields[0] === field)),
      );
  const scope = position < 0 ? code.scopeOf(use.statement) : code.statementsBeside(use.statement);
  const candidates = scope.filter(own);
  const wholes = candidates.filter((each) => own(each)?.isWhole);
  if (position < 0 && wholes.length === 0) return [];
  const call = position < 0 ? undefined : callOf(code, use);
  const whole = code.lastOfOwn(use, wholes);
  const entry = call ?? (position < 0 ? undefined : code.lastOfOwn(use, scope.slice(0, 1)));
  const start = whole !== undefined && (entry === undefined || !isBefore(whole, entry)) ? whole : entry;
  const isCurrent = (each: Execution | undefined) => each !== undefined && (!start || !isBefore(each, start));
  const assigned = candidates.map((statement): Found => {
    const last = code.lastOfOwn(use, [statement]);
    if (last !== undefined && isCurrent(last)) {
      const result = code.assignmentsOf(statement).findIndex((each) => each.base === base);
      return ['value', narrowed(code, { ...last, result, until: use }, field)];
    }
    const headers = code.headersAround(statement);
    // A line without code of its own has run if every way to the later one leads through it, or through its loop.
    const isPassed = (header: Statement) =>
      code.headersAround(use.statement).includes(header) ||
      (/^for\b/.test(code.textOf(header)) && isCurrent(code.lastOfOwn(use, [header])));
    const isOnWay = statement.line < use.line && headers.every(isPassed);
    const isInLoop = headers.some((each) => !code.headersAround(use.statement).includes(each));
    if (!statement.isReached && isOnWay && (isInLoop || !code.code.statements.includes(statement)))
      return [
        'value',
        { ...code.executionAt(use.step, use.position), statement, line: statement.line, outcome: OUTCOME.none, field },
      ];
    const condition = code.lastOfOwn(use, headers);
    return ['potential', isCurrent(condition) ? condition : undefined];
  });
  if (call === undefined || start !== call) return assigned;
  const text = code.wholeTextOf(call.statement);
  const bracket = text.indexOf('(', text.search(new RegExp(`\\b${code.functionNameOf(use.statement)}\\(`)));
  return [...assigned, ['value', narrowed(code, { ...call, text: itemsAfter(text, bracket)[position] }, field)]];
}

/** The line of a struct's literal that fills a field; or else the execution, with the field to follow. */
export function narrowed(code: CodeOfRun, use: Use, field: string | undefined): Use {
  if (field === undefined || !/^\w+$/.test(field)) return use;
  const syntax = code.syntaxOf(use.statement.file);
  const fills = new RegExp(`(?:^|[{,] ?)${field}(?::|(?=,| ?\\}))`, 'i');
  for (const line of syntax.linesFrom(use.statement.line)) {
    const found = fills.exec(syntax.line(line));
    if (found === null) continue;
    const [value] = itemsAfter(syntax.line(line), found.index + found[0].length - 1);
    return { ...use, line, text: value || field, field: undefined };
  }
  return { ...use, field };
}

/** The statement that has called the function of an execution, or has started it as a goroutine. */
export function callOf(code: CodeOfRun, use: Use): Execution | undefined {
  const name = code.functionNameOf(use.statement);
  const calls = (each: Statement) =>
    each.function !== use.statement.function && callsIn(code.wholeTextOf(each)).includes(name);
  return name === '' ? undefined : code.lastOfOwn(use, statementsFor(code, use).filter(calls));
}

/** The `return` of a function that an execution has called. The function may have waited, and returned in a later step. */
function returnOf(code: CodeOfRun, use: Use, name: string): Use | undefined {
  const returns = statementsFor(code, use).filter(
    (each) => each !== use.statement && code.functionNameOf(each) === name && /\breturn\b/.test(code.wholeTextOf(each)),
  );
  if (returns.length === 0) return undefined;
  const ran = code.ranIn(use.step);
  const isInside = (position: number) => {
    const { statement, turn, depth = 0 } = ran[position] ?? {};
    return turn === use.turn && (statement === use.statement || depth > use.depth);
  };
  let end = use.position + 1;
  while (isInside(end)) end++;
  const found = [{ step: use.step, position: end }, ...(use.until ? [use.until] : [])]
    .map((until) => code.lastBefore(until, returns))
    .find((each) => each !== undefined && (isBefore(use, each) || (each.step === use.step && each.turn === use.turn)));
  if (found === undefined) return undefined;
  const results = itemsAfter(code.wholeTextOf(found.statement).replace(/^.*?\breturn\b/, ''), -1);
  const text = results.length > 1 ? results[use.result ?? -1] : undefined;
  return narrowed(code, { ...found, text, result: use.result, until: use.until }, use.field);
}

function conditionsOf(code: CodeOfRun, use: Use): Found[] {
  const { statement } = use;
  const syntax = code.syntaxOf(statement.file);
  const headers = code.headersAround(statement);
  const beside = code.statementsBeside(statement);
  const entry = code.lastBefore(use, beside.slice(0, 1));
  const exits = beside
    .filter((each) => each.line < statement.line && /^(\} else )?if\b/.test(syntax.line(each.line)))
    .filter((each) => !headers.includes(each) && syntax.jumpsIn(each.line))
    .map((each) => code.lastBefore(use, [each]))
    .filter((each) => each !== undefined && each.outcome !== OUTCOME.yes && !(entry && isBefore(each, entry)));
  const call = callOf(code, use);
  // The start of a goroutine that serves for ever says nothing about one of its rounds.
  const isLaunch = call?.step.told === 'boot' && call.step !== use.step;
  return [
    ...headers.map((header): Found => ['control', code.lastBefore(use, [header])]),
    ...exits.map((exit): Found => ['potential', exit]),
    // A function of one statement does what its caller has decided.
    [beside.length === 1 ? 'control' : 'potential', call && !isLaunch ? { ...call, text: '' } : undefined],
  ];
}

/** Raft and a service have fields and functions of the same names. A service's statements depend on the service's alone. */
function statementsFor(code: CodeOfRun, { statement }: Use): readonly Statement[] {
  return isOfRaft(statement) ? code.code.statements : code.code.statements.filter((each) => !isOfRaft(each));
}

export function isBefore(a: Execution, b: Execution): boolean {
  return a.step === b.step ? a.position < b.position : a.step.event < b.step.event;
}
