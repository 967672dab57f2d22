import { showPath } from '../../harness/nodes/variables/value.ts';
import type { Json } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import { type Facts, type KeyEvent, stepsOf } from '../obligations/obligation.ts';
import { configsIn } from '../obligations/services/configurations.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { type Difference, describeDifference } from '../own-code/variable.ts';
import { shorten, showCommand, showOperation } from '../record/describe-step.ts';
import { type FileOperation, fileOperationsOf, showFileOperation, textOf } from '../record/file-operations.ts';
import { groupOf } from '../record/raft-calls.ts';
import { taskAttemptsOf } from '../record/task-attempts.ts';
import { fieldsIn } from '../slice/state.ts';
import type { Suspect } from '../slice/suspect.ts';
import { isOfRaft } from '../source/is-of-raft.ts';
import { ANY_INDEX } from '../source/syntax.ts';
import type { History, HistoryRow } from './history.ts';
import { holdingsOf, pathsMarked } from './holdings.ts';
import { changesOfIndex, indexOf } from './index-history.ts';
import { copiesOf, type Trail } from './trail.ts';

interface Known extends Facts {
  code: ParsedCode;
  keyEvents: readonly KeyEvent[];
  trail: Trail | undefined;
}

/** Of a longer history, the rows nearest to a key event are kept. */
const ROWS_MAX = 60;

/** The history of the file, task, configuration, request or log index that a failure names. */
export function historyOf(known: Known): History | undefined {
  const { failure, trail } = known;
  if (trail !== undefined) return inShort(known, trail.isJob ? (ofFile(known) ?? ofTask(known)) : ofService(known));
  return failure.kind === 'crash' || failure.evidence.some(({ place }) => place)
    ? undefined
    : inShort(known, ofIndex(known));
}

function inShort({ keyEvents, failure }: Known, history: History | undefined): History | undefined {
  if (!history?.rows.length) return undefined;
  return nearestRows({ ...history, rows: folded(history.rows, keyEvents) }, [failure, ...keyEvents]);
}

export function nearestRows(history: History, moments: readonly { event: number }[]): History {
  const events = moments.map(({ event }) => event);
  const distance = ({ event }: HistoryRow) => Math.min(...events.map((each) => Math.abs(each - event)));
  const { rows } = history;
  const kept = new Set(rows.toSorted((a, b) => distance(a) - distance(b)).slice(0, ROWS_MAX));
  return { ...history, rows: rows.filter((row) => kept.has(row)) };
}

/** Other nodes that make the same change join the first one's row, unless a key event or a loss lies between them. */
function folded(rows: readonly HistoryRow[], keyEvents: readonly KeyEvent[]): HistoryRow[] {
  const open = new Map<string, HistoryRow>();
  const inOrder = rows.toSorted((a, b) => a.event - b.event);
  return inOrder.filter((row) => {
    const name = JSON.stringify([row.text, row.place]);
    const first = open.get(name);
    const isApart = keyEvents.some(({ event }) => first && event >= first.event && event <= row.event);
    if (first !== undefined && !isApart && !first.nodes.includes(row.nodes[0]!)) {
      first.nodes = [...first.nodes, ...row.nodes];
      return false;
    }
    if (row.isLoss) open.clear();
    return open.set(name, row);
  });
}

function ofChanges(
  { code }: Known,
  subject: string,
  changes: readonly (Difference & Pick<HistoryRow, 'isLoss'>)[],
  others: HistoryRow[] = [],
): History {
  const rows = changes.map((change): HistoryRow => {
    const { step, path, before, after, site } = change;
    const statement = code.statementAt(site);
    return {
      event: step.event,
      nodes: [step.node],
      text: `${step.isRestart ? 'restarts: ' : ''}${describeDifference(change, showPath(path.slice(path[1]?.startsWith('.') ? 1 : 0)))}`,
      place: statement && { file: statement.file, line: statement.line },
      site,
      isLoss: change.isLoss ?? (after === undefined || Number(after) < Number(before)),
    };
  });
  return { subject, rows: [...rows, ...others] };
}

function ofIndex(known: Known): History | undefined {
  const { run, code, failure, keyEvents } = known;
  const index = indexOf(run, failure, keyEvents);
  if (index === undefined) return undefined;
  const group = groupOf(run, keyEvents.findLast(({ node }) => !run.isClient(node ?? -1))?.node ?? 0);
  const isOwn = (node: number) => group.length === 1 || group.includes(node);
  const applies = run.record.steps.flatMap(({ event, node, applies = [] }) =>
    applies
      .filter((each) => each.index === index && isOwn(node))
      .map(
        ({ command }): HistoryRow => ({
          event,
          nodes: [node],
          text: `applies ${showCommand(run.value(command))}`,
          topic: 'apply',
        }),
      ),
  );
  const changes = changesOfIndex(run, code, index).filter(({ step }) => isOwn(step.node));
  return ofChanges(known, `index ${index}`, changes, applies);
}

/** The variables that hold a configuration, or else each copy of the request that has failed. */
function ofService(known: Known): History | undefined {
  const { run, code, failure, trail } = known;
  const { operation, answer, key } = trail ?? {};
  if (operation === undefined) return undefined;
  const { end = failure.event } = operation;
  const list = typeof failure.subject === 'number' && answer && configsIn(code.variables.at(answer.to, end));
  const configs = list && holdingsOf(run, code, [[...list, `[${failure.subject}]`]]);
  if (configs) return ofChanges(known, `configuration ${failure.subject}`, configs);
  const subject = key === undefined ? showOperation(run, operation) : `key ${shorten(key)}`;
  return { subject, rows: copiesOf(run, operation) };
}

/** The variable that a wrong step names, or from which that step or a crash has its value. Without either it would be a guess. */
export function historyOfValue(known: Known, suspects: readonly Suspect[]): History | undefined {
  const { run, code, failure, keyEvents, trail } = known;
  const wrong = keyEvents.find(({ role }) => role === 'mistake');
  const { node, event = 0 } = run.step(wrong?.event ?? (failure.kind === 'crash' ? failure.event : undefined)) ?? {};
  // Every step of a service follows one of Raft, whose variables say nothing about the service's mistake.
  const isOfService = trail !== undefined && wrong !== undefined && !wrong.isOfRaft;
  const writers = suspects.filter(
    (each) => each.variable && run.step(each.event)?.node === node && !(isOfService && isOfRaft(each)),
  );
  // Of a list and an index into it, the index has more often gone astray.
  const isIndex = ({ event: at, variable = [] }: Suspect) => {
    const { told, changes = [] } = run.step(at) ?? {};
    const own = changes.filter(([path]) => fieldsIn(path).join() === fieldsIn(variable).join());
    return told !== 'boot' && own.some(([, value]) => typeof value === 'string' && Number.isInteger(Number(value)));
  };
  const read = ((wrong ? undefined : writers.find(isIndex)) ?? writers[0])?.variable;
  const written = run.step(event)?.changes?.find(([, , site]) => site !== undefined && site === wrong?.site)?.[0];
  const whole =
    wrong?.variable ?? wrong?.unassigned ?? code.variables.find(wrong?.concerned ?? '')[0] ?? written ?? read;
  if (whole === undefined || node === undefined || failure.cause === 'deadlock' || wrong?.place) return undefined;
  const path = whole.includes(ANY_INDEX) ? whole.slice(0, whole.indexOf(ANY_INDEX)) : whole;
  const changes = code.variables.of(path).filter(({ step }) => step.node === node && step.event <= event);
  const variable = showPath(path);
  return inShort(known, { ...ofChanges(known, `${variable} on ${run.name(node)}`, changes), variable });
}

/** The coordinator's variables for the task of a key event. They are found by the numbers and names in the reply that hands it out. */
function ofTask(known: Known): History | undefined {
  const { run, code, keyEvents } = known;
  const isKey = (event: number | undefined) => keyEvents.some((each) => each.event === event);
  const attempts = taskAttemptsOf(run);
  const attempt = attempts.find(({ given, steps }) => isKey(given.replied) || steps.some(({ event }) => isKey(event)));
  if (attempt === undefined) return undefined;
  const marks = leavesOf(run.value(attempt.given.value)).map((leaf) => `[${JSON.stringify(leaf)}]`);
  const givings = attempts.flatMap(({ task, given }) => (task === attempt.task && run.step(given.replied)) || []);
  // The step that hands a task out may also finish another one.
  const each = givings.map((step) => pathsMarked(code, [step], marks));
  const paths = each[0]?.filter((path) => each.every((some) => some.some((other) => other.join() === path.join())));
  return ofChanges(known, 'the task', holdingsOf(run, code, paths?.slice(-2) ?? []));
}

function leavesOf(value: Json): Json[] {
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(leavesOf) : [value];
}

/** The file of a key event, or else one that was missed or emptied after it had been written. Its earlier names count, too. */
function ofFile(known: Known): History | undefined {
  const { run, keyEvents, trail } = known;
  const all = fileOperationsOf(run).filter(({ operation }) => operation !== 'list');
  const fileIn = (events: readonly KeyEvent[]) =>
    all.findLast((each) => events.some(({ event }) => event === each.event));
  const isLoss = ({ destroys, operation }: FileOperation) => destroys !== undefined && operation !== 'rename';
  const lost = new Set(all.filter(isLoss).map(({ name }) => name));
  const { target: subject } =
    fileIn(keyEvents.filter(({ role }) => role === 'mistake')) ??
    trail?.attempt?.files.find(({ isMissing, isChange, name }) => isMissing && !isChange && lost.has(name)) ??
    all.find((each) => isLoss(each) && each.name.startsWith('mr-out') && textOf(run, each.destroys!) !== '') ??
    fileIn(keyEvents) ??
    {};
  if (subject === undefined) return undefined;
  const names = new Set(all.flatMap(({ name, target }) => (target === subject ? [name, target] : [])));
  const rows = all
    .filter(({ name }) => names.has(name))
    .map(
      (each): HistoryRow => ({
        event: each.event,
        nodes: [each.node],
        // No step's own row says that a write has replaced something.
        ...(each.operation === 'write' && each.destroys
          ? { text: `overwrites ${each.name}` }
          : { text: showFileOperation(each), topic: 'file' }),
        place: lineOf(known, each),
        isLoss: isLoss(each),
      }),
    );
  return { subject, rows };
}

/** A request for a file ends its step. Buffered bytes may be written at an unrelated statement, which is not named. */
function lineOf({ run, code }: Known, { node, event, operation }: FileOperation): HistoryRow['place'] {
  const step = stepsOf(run, node, 0, event).findLast((each) => code.ranIn(each).length > 0);
  const stmts = step ? code.ranIn(step).map(({ statement }) => code.stmtOf(statement)) : [];
  const stmt = stmts.findLast((each) => each && code.program.effectsOf(each).length > 0);
  const wanted = operation === 'write' ? ['create', 'print'] : [operation === 'link' ? 'rename' : operation];
  const isIt = stmt && code.program.effectsOf(stmt).some((each) => wanted.includes(each));
  return isIt ? { file: stmt.func.file, line: stmt.line } : undefined;
}
