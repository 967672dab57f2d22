import type { KeyEvent } from '../../../../failures/obligations/key-event.ts';
import { mistake } from '../../../../failures/obligations/key-event.ts';
import { type Path, type Variable, variableAt } from '../../../../failures/own-code/variable.ts';
import { type AnsweredCall, answeredCalls, raftCalls } from '../../../../failures/record/raft-calls.ts';
import { SlicedRun } from '../../../../failures/slice/sliced-run.ts';
import { handlerOf, isSameField } from '../../../../failures/slice/sources.ts';
import { hasSnapshots, numberAt, raftVariables, withVariables } from '../../../../failures/trail/raft-variables.ts';
import { showPath } from '../../../../harness/nodes/variables/value.ts';
import type { Action } from '../../../lab-test/actions/action.ts';
import type { RecordedRun } from '../../../lab-test/observed-run/recorded-run.ts';
import { mayBePartial, termIn } from '../../messages/call.ts';
import { type Damage, damageBy } from './damage.ts';
import { modelOf } from './suspicions.ts';

/** A follower's log variable after it has answered an AppendEntries. */
interface Answered {
  call: AnsweredCall;
  list: Variable;
  path: Path;
}

/**
 * The AppendEntries after which a follower's log variable breaks the Log Matching Property, although its messages do not show
 * that. Later steps that act on such a log look wrong, and are not.
 */
export function* wrongAppends(run: RecordedRun): Generator<Damage> {
  const { log: path, snapshotIndex } = raftVariables(run);
  if (path === undefined) return;
  const calls = new Map(carryingCalls(run).map((call) => [call.replied, call]));
  const isTrimmed = hasSnapshots(run);
  let head: number | undefined;
  let matches = 0;
  for (const [{ node, event }, variables] of withVariables(run)) {
    const call = calls.get(event);
    const list = variableAt(variables, path);
    head ??= list?.parts?.size;
    if (call === undefined || list?.parts === undefined) continue;
    const answered = { call, list, path };
    // The position of an index is known until the log is trimmed, and once it has been right for another call.
    const isWhole = snapshotIndex === undefined ? !isTrimmed : !(numberAt(variables, snapshotIndex) > 0);
    const isComparable = isWhole && list.parts.size - (head ?? 0) >= call.lastIndex;
    const isAllAccepted = call.isAccepted === true && !mayBePartial(call);
    const kept = isAllAccepted && isComparable ? keptConflict(run, answered, head ?? 0) : undefined;
    const unstored = isAllAccepted && isWhole && !isComparable ? notStored(run, answered) : undefined;
    const wrong = staleWrite(run, answered) ?? unstored ?? keptTail(run, answered) ?? (matches > 0 ? kept : undefined);
    matches += Number(isAllAccepted && isComparable && kept === undefined);
    if (wrong === undefined || isWrittenByAnother(run, answered)) continue;
    const isKnown = modelOf(run, node)?.suspicions.some((each) => each.event === event && each.isSure);
    if (!isKnown) yield damageBy(wrong);
  }
}

/** One step may run several goroutines, such as the handler and a caller of `Start`. False if the record does not tell them apart. */
function isWrittenByAnother(run: RecordedRun, { call, list: { writer } }: Answered): boolean {
  const step = writer.event === call.replied ? run.step(call.replied) : undefined;
  if (step === undefined || !(run instanceof SlicedRun)) return false;
  const { trace } = run.sources;
  const executions = trace.executionsIn(step);
  const handler = handlerOf(trace, call);
  const write = executions.findLast(({ stmt }) => stmt === trace.stmtAt(writer.site));
  const handling = executions.find(({ stmt }) => stmt.func === handler);
  const [writing, goroutine] = [write, handling].map((each) => each && trace.goroutineAt(each));
  if (write === undefined || writing === undefined || goroutine === undefined || writing === goroutine) return false;
  // A handler may hand its request to an event loop, and wait until that has done the work.
  const own = executions.filter((each) => trace.goroutineAt(each) === goroutine);
  const last = own.findLast(({ position }) => position < write.position);
  return last === undefined || last === own.at(-1) || !trace.program.does(last.stmt, 'wait');
}

/** The calls with entries. A run may end with an apply in the step that would have accepted one. */
function carryingCalls(run: RecordedRun): AnsweredCall[] {
  const { event, applies } = run.record.steps.findLast(({ told }) => told !== 'output') ?? {};
  const cut = raftCalls(run).flatMap((call) =>
    applies && event !== undefined && call.arrived === event && call.replied === undefined
      ? { ...call, arrived: event, replied: event, isAccepted: true }
      : [],
  );
  return [...answeredCalls(run), ...cut].filter(({ entries }) => entries.length > 0);
}

function staleWrite(
  run: RecordedRun,
  { call: { to, name, term, arrived, replied }, list }: Answered,
): KeyEvent | undefined {
  const own = run.knownRoleAt(to, arrived - 1).term;
  if (list.writer.event !== replied || arrived !== replied || !(term < own)) return undefined;
  const what: Action = { kind: 'obeys-stale-rpc', rpc: name, stale: term, term: own };
  return { ...mistake(run, replied, what, 'raft.follows-paper/refuse-old-term'), isUnchecked: true };
}

function notStored(run: RecordedRun, { call, list, path }: Answered): KeyEvent | undefined {
  const size = list.parts?.size ?? 0;
  // An unused first element may be counted.
  if (
    call.arrived !== call.replied ||
    list.text !== 'list' ||
    list.writer.event === call.replied ||
    size > call.lastIndex
  )
    return undefined;
  const what: Action = {
    kind: 'acknowledges-unstored',
    index: call.lastIndex,
    log: showPath(path.slice(1)),
    length: size,
  };
  return { ...mistake(run, call.replied, what, 'raft.state-machine-safety/append-new'), variable: path };
}

/** The terms in a log never decrease. */
function keptTail(run: RecordedRun, { call, list, path }: Answered): KeyEvent | undefined {
  const last = termOf(list.parts?.get(`[${list.parts.size - 1}]`), call);
  const newest = termIn(call, call.lastIndex);
  if (list.writer.event !== call.replied || !call.isAccepted || !(last < newest && last > 0)) return undefined;
  if (![...(list.parts?.values() ?? [])].some((entry) => termOf(entry, call) === newest)) return undefined;
  const what: Action = { kind: 'keeps-older-tail', term: newest, kept: last, log: showPath(path.slice(1)) };
  return { ...mistake(run, call.replied, what, 'raft.state-machine-safety/truncate-all'), site: list.writer.site };
}

/** @param head the number of elements in front of index 1. */
function keptConflict(run: RecordedRun, { call, list, path }: Answered, head: number): KeyEvent | undefined {
  const keptAt = (index: number) => termOf(list.parts?.get(`[${head + index - 1}]`), call);
  const indices = call.entries.map((_, place) => call.index + place + 1);
  const index = indices.find((each) => keptAt(each) < termIn(call, each));
  if (index === undefined) return undefined;
  const what: Action = { kind: 'keeps-conflict', index, term: termIn(call, index), kept: keptAt(index) };
  const focus = list.writer.event === call.replied ? { site: list.writer.site } : { variable: path };
  return { ...mistake(run, call.replied, what, 'raft.state-machine-safety/truncate-all'), ...focus, isUnchecked: true };
}

/** NaN if the entry has no field with the name that the term has in a request's entries. */
function termOf(entry: Variable | undefined, { names }: AnsweredCall): number {
  return Number([...(entry?.parts ?? [])].find(([name]) => isSameField(name, `.${names.entryTerm}`))?.[1].text);
}
