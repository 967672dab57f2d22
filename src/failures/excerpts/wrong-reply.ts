// The lines behind a write that a clerk or a server has called done too early.

import { uniqueBy } from '../../base/group-by.ts';
import { firstOf } from '../obligations/obligation.ts';
import type { Execution, Trace } from '../slice/trace.ts';
import { exprsOf, type Func, isOperation, parentsOf, type Stmt } from '../source/syntax.ts';
import { committedIn, type Entry } from '../store/entries.ts';
import type { Answer, LinkOf } from '../store/link.ts';
import type { Write } from '../trail/find-variables.ts';
import { framesOf } from '../waits/executed-lines.ts';
import { decisionOf, exactly } from './decision-of.ts';
import { ranForEntry } from './entry-lines.ts';
import { type Passage, subjectOf } from './passage.ts';
import { ranForReply } from './request-lines.ts';
import { guardsOf, mentions, serviceLinesIn } from './service-lines.ts';

/** The clerk's decision to stop asking: the first `return` under a condition, or else the first one, that leads to the end of its call. */
export function ofReturn(trace: Trace, { end }: Write): Passage[] {
  const ran = serviceLinesIn(trace, trace.run.step(end));
  const isInSender = ({ stmt }: Execution) => stmt.func.stmts.some(({ kind }) => kind === 'loop');
  const exits = ran.filter(({ stmt }) => stmt.kind === 'return');
  const ofLoops = uniqueBy(exits.filter(isInSender).toReversed(), ({ stmt }) => stmt.func).reverse();
  const lasts = ofLoops.length > 0 ? ofLoops : [exits.at(-1) ?? ran.at(-1)];
  return lasts.flatMap((exit) => (exit ? withLoop(trace, decisionOf(trace, exit), exit, ran) : []));
}

/** A `return` below a loop has its reason in the loop's condition, or in a `break`. */
function withLoop(trace: Trace, [main, ...others]: Passage[], exit: Execution, ran: readonly Execution[]): Passage[] {
  const isAbove = (stmt: Stmt) =>
    stmt.kind === 'loop' && stmt.at < exit.stmt.at && !parentsOf(exit.stmt).includes(stmt);
  const loop = exit.stmt.func.stmts.findLast(isAbove);
  if (main === undefined || loop === undefined) return main ? [main, ...others] : [];
  const left = ran.findLast(({ stmt }) => stmt.text.startsWith('break') && parentsOf(stmt).includes(loop));
  const reason = left ? subjectOf(guardsOf(trace, left)[0] ?? left) : { file: loop.func.file, line: loop.line };
  return [{ subjects: [reason, ...main.subjects] }, ...others];
}

/** The line that has made a reply a success, and the last line of each function on the way from `Start` to that reply. */
export function ofReply(trace: Trace, answer: Answer, lead?: string): Passage[] {
  const { ran, isExact } = ranForReply(trace, answer);
  const isSuccess = ({ stmt }: Execution) => answer.err && stmt.kind !== 'if' && mentions(stmt, String(answer.err));
  const arrival = serviceLinesIn(trace, trace.run.step(answer.arrived));
  const start =
    answer.arrived === answer.replied ? undefined : arrival.find(({ stmt }) => trace.program.does(stmt, 'propose'));
  // Go may run a helper in the handler's first line before it records that line.
  const handler = arrival.find(({ stmt }) => stmt.func.name === answer.name) ?? arrival[0];
  const callers = new Set([handler, ...framesOf(trace, start)].map((each) => each?.stmt.func));
  const isOwn = (func: Func | undefined): boolean =>
    func !== undefined && (callers.has(func) || isOwn(func.outer?.func));
  const lasts = uniqueBy(
    ran.filter(({ stmt }) => stmt.kind !== 'defer').toReversed(),
    ({ stmt }) => stmt.func,
  ).reverse();
  const own = lasts.filter(({ stmt }) => isOwn(stmt.func));
  const lines = uniqueBy(
    [...ran.filter(isSuccess).slice(-1), ...(own.length > 0 ? own : lasts)],
    ({ stmt }) => stmt.func,
  );
  return exactly(
    lines.flatMap((each, at) => decisionOf(trace, each, at === 0 ? lead : undefined)),
    isExact,
  );
}

function compares({ stmt }: Execution): boolean {
  return exprsOf(stmt).some((each) => isOperation(each, '==', '!=', '===', '!=='));
}

/** The lines that pass the other entry's result to the waiting request, and those that reply. Either may lack the comparison. */
export function ofOtherEntry(trace: Trace, { answer, taken }: LinkOf<'other-entry'>): Passage[] {
  const round = ranForEntry(trace, taken) ?? [];
  const own = onlyWithWaiter(trace, taken, round);
  const byIndex = round.findLast(({ stmt }) => readsIndex(stmt) && trace.program.callsIn(stmt).length > 0);
  const first = own.find(({ stmt }) => stmt.condition) ?? own[0] ?? byIndex;
  const last = first && own.findLast(({ stmt }) => stmt.func === first.stmt.func);
  const waking =
    last ??
    round.find(({ stmt }) => readsIndex(stmt) && stmt.kind === 'plain' && stmt.assignments.length === 0) ??
    first;
  const ofEntry = exactly([
    ...decisionOf(trace, waking),
    ...own
      .filter((each) => compares(each) && each.stmt.func !== waking?.stmt.func)
      .map((each): Passage => ({ subjects: [subjectOf(each)] })),
  ]);
  const ofRequest = ofReply(trace, answer);
  const isCompared = (passages: readonly Passage[]) =>
    passages.some(({ subjects }) => subjects.some(({ execution }) => execution && compares(execution)));
  return isCompared(ofRequest) && !isCompared(ofEntry) ? [...ofRequest, ...ofEntry] : [...ofEntry, ...ofRequest];
}

function readsIndex(stmt: Stmt): boolean {
  return mentions(stmt, 'commandIndex') || mentions(stmt, 'CommandIndex');
}

/** The executions of a round that a server without a waiting request does not have for the same entry. */
function onlyWithWaiter(trace: Trace, { step, index, command }: Entry, round: readonly Execution[]): Execution[] {
  const { steps = [] } = committedIn(trace.run).find((each) => each.index === index && each.command === command) ?? {};
  const isFollower = ({ node, event }: Entry['step']) =>
    node !== step.node && !trace.run.statusAt(node, event).role?.isLeader;
  const others = [...steps.filter(isFollower), ...steps.filter(({ node }) => node !== step.node)];
  const usual = firstOf(others, (other) => ranForEntry(trace, { step: other, index }));
  return usual
    ? round.filter(({ stmt, outcome }) => !usual.some((each) => each.stmt === stmt && each.outcome === outcome))
    : [];
}
