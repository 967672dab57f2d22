import { showPath } from '../../harness/nodes/variables/value.ts';
import type { KeyEvent } from '../obligations/key-event.ts';
import type { Facts } from '../obligations/obligation.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { type Difference, describeDifference } from '../own-code/variable.ts';
import { showCommand } from '../record/describe-step.ts';
import { groupOf } from '../record/raft-calls.ts';
import type { Row } from '../record/row.ts';
import { nodesOf } from '../record/row.ts';
import { fieldsIn } from '../slice/state.ts';
import type { Suspect } from '../slice/suspect.ts';
import { isOfRaft } from '../source/is-of-raft.ts';
import { ANY_INDEX } from '../source/syntax.ts';
import type { History } from './history.ts';
import { changesOfIndex, indexOf } from './index-history.ts';
import type { Inquiry } from './inquiry.ts';

interface Known extends Facts {
  code: ParsedCode;
  keyEvents: readonly KeyEvent[];
  inquiry: Inquiry | undefined;
}

/** Of a longer history, the rows nearest to a key event are kept. */
const ROWS_MAX = 60;

/** The history of the file, task, configuration, request or log index that a failure names. */
export function historyOf(known: Known): History | undefined {
  const { code, question, keyEvents, inquiry } = known;
  if (inquiry !== undefined) return inShort(known, inquiry.historyOf(code, keyEvents));
  return question.kind === 'crash' || question.evidence.some(({ place }) => place)
    ? undefined
    : inShort(known, ofIndex(known));
}

function inShort({ keyEvents, question }: Known, history: History | undefined): History | undefined {
  if (!history?.rows.length) return undefined;
  return nearestRows({ ...history, rows: folded(history.rows, keyEvents) }, [question, ...keyEvents]);
}

export function nearestRows(history: History, moments: readonly { event: number }[]): History {
  const events = moments.map(({ event }) => event);
  const distance = ({ event }: Row) => Math.min(...events.map((each) => Math.abs(each - event)));
  const { rows } = history;
  const kept = new Set(rows.toSorted((a, b) => distance(a) - distance(b)).slice(0, ROWS_MAX));
  return { ...history, rows: rows.filter((row) => kept.has(row)) };
}

/** Other nodes that make the same change join the first one's row, unless a key event or a loss lies between them. */
function folded(rows: readonly Row[], keyEvents: readonly KeyEvent[]): Row[] {
  const open = new Map<string, Row>();
  const inOrder = rows.toSorted((a, b) => a.event - b.event);
  return inOrder.filter((row) => {
    const name = JSON.stringify([row.text, row.place]);
    const first = open.get(name);
    const isApart = keyEvents.some(({ event }) => first && event >= first.event && event <= row.event);
    if (first !== undefined && !isApart && !nodesOf(first).includes(row.node ?? -1)) {
      first.laterNodes = [...nodesOf(first), ...nodesOf(row)].slice(1);
      return false;
    }
    if (row.isLoss) open.clear();
    return open.set(name, row);
  });
}

export function historyOfChanges(
  code: ParsedCode,
  subject: string,
  changes: readonly (Difference & Pick<Row, 'isLoss'>)[],
  others: Row[] = [],
): History {
  const rows = changes.map((change): Row => {
    const { step, path, before, after, site } = change;
    const statement = code.statementAt(site);
    return {
      event: step.event,
      node: step.node,
      text: `${step.isRestart ? 'restarts: ' : ''}${describeDifference(change, showPath(path.slice(path[1]?.startsWith('.') ? 1 : 0)))}`,
      place: statement && { file: statement.file, line: statement.line },
      site,
      isLoss: change.isLoss ?? (after === undefined || Number(after) < Number(before)),
    };
  });
  return { subject, rows: [...rows, ...others] };
}

function ofIndex(known: Known): History | undefined {
  const { run, code, question, keyEvents } = known;
  const index = indexOf(run, question, keyEvents);
  if (index === undefined) return undefined;
  const group = groupOf(run, keyEvents.findLast(({ node }) => !run.isClient(node ?? -1))?.node ?? 0);
  const isOwn = (node: number) => group.length === 1 || group.includes(node);
  const applies = run.record.steps.flatMap(({ event, node, applies = [] }) =>
    applies
      .filter((each) => each.index === index && isOwn(node))
      .map(
        ({ command }): Row => ({
          event,
          node,
          text: `applies ${showCommand(run.value(command))}`,
          topic: 'apply',
        }),
      ),
  );
  const changes = changesOfIndex(run, code, index).filter(({ step }) => isOwn(step.node));
  return historyOfChanges(code, `index ${index}`, changes, applies);
}

/** The variable that a wrong step names, or from which that step or a crash has its value. Without either it would be a guess. */
export function historyOfValue(known: Known, suspects: readonly Suspect[]): History | undefined {
  const { run, code, question, keyEvents, inquiry } = known;
  const wrong = keyEvents.find(({ role }) => role === 'mistake');
  const { node, event = 0 } = run.step(wrong?.event ?? (question.kind === 'crash' ? question.event : undefined)) ?? {};
  // Every step of a service follows one of Raft, whose variables say nothing about the service's mistake.
  const isOfService = inquiry !== undefined && wrong !== undefined && !wrong.isOfRaft;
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
  if (whole === undefined || node === undefined || question.cause === 'deadlock' || wrong?.place) return undefined;
  const path = whole.includes(ANY_INDEX) ? whole.slice(0, whole.indexOf(ANY_INDEX)) : whole;
  const changes = code.variables.of(path).filter(({ step }) => step.node === node && step.event <= event);
  const variable = showPath(path);
  return inShort(known, { ...historyOfChanges(code, `${variable} on ${run.name(node)}`, changes), variable });
}
