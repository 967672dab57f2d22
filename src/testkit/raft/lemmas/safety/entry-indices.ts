import type { KeyEvent } from '../../../../failures/obligations/key-event.ts';
import { consequence, mistake, seen } from '../../../../failures/obligations/key-event.ts';
import { stepsOf } from '../../../../failures/obligations/obligation.ts';
import { asValue, overlaps, type Path, type Variable, variableAt } from '../../../../failures/own-code/variable.ts';
import { entriesField, groupOf, type RaftCall, raftCalls } from '../../../../failures/record/raft-calls.ts';
import { numberAt, raftVariables, withVariables } from '../../../../failures/trail/raft-variables.ts';
import { contentOf, showPath, showValue } from '../../../../harness/nodes/variables/value.ts';
import type { Action } from '../../../lab-test/actions/action.ts';
import type { RecordedRun } from '../../../lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../../lab-test/observed-run/run-record.ts';
import { marksIn } from '../../step-rules/marks.ts';
import { type Damage, damageBy, goesOn } from './damage.ts';

/** An entry that a step has put at another index than its leader did. */
interface Misplaced {
  step: RecordedStep;
  entry: Variable;
  index: number;
  /** The index that the entry has in its leader's log, and the event since which it does. */
  origin: Origin;
  /** True if the step has moved the beginning of the log. */
  isTrim: boolean;
  /** True if this step or an earlier one has done so. */
  hasSnapshot: boolean;
}

interface Origin {
  /** NaN if unknown. */
  index: number;
  event: number;
}

/** The first step after which a log variable has an entry at another index than the one at which its leader appended it. */
export function misplacedEntries(run: RecordedRun): Damage[] {
  const { log } = raftVariables(run);
  if (log === undefined) return [];
  let found = firstMisplaced(run, log, 0);
  // Some logs lose or gain an unused first element with their first snapshot. If that leaves them empty, it shows only later.
  if (found?.hasSnapshot && Math.abs(found.origin.index - found.index) === 1 && isHarmless(run, found))
    found = firstMisplaced(run, log, found.origin.index - found.index);
  if (found === undefined || (found.isTrim && goesOn(run, found.step))) return [];
  const { step, entry, index, origin, isTrim } = found;
  const shown = showValue(asValue(entry), 40);
  const appended =
    origin.event === step.event
      ? []
      : [seen(run, origin.event, { kind: 'appends-entry', entry: shown, index: origin.index })];
  const where = { entry: shown, index, log: showPath(log.slice(1)), origin: origin.index };
  const call = raftCalls(run).find(({ arrived }) => arrived === step.event);
  const request = call && wrongRequest(run, call, found);
  if (request !== undefined)
    return [damageBy(request, [...appended, consequence(run, step.event, { kind: 'misplaces-entry', ...where })])];
  const wrong = isTrim
    ? mistake(run, step.event, { kind: 'shifts-entry', ...where }, 'raft.state-machine-safety/trim-at-index')
    : mistake(run, step.event, { kind: 'misplaces-entry', ...where }, 'raft.state-machine-safety/keep-index');
  const site =
    entry.writer.event === step.event
      ? entry.writer.site
      : step.changes?.find(([path]) => overlaps(path, raftVariables(run).snapshotIndex ?? log))?.[2];
  return [damageBy({ ...wrong, ...(site !== undefined && site >= 0 && { site }) }, appended)];
}

/** Has the server gone on correctly? One that applies the entry at its right index, and then more, has not misplaced it. */
function isHarmless(run: RecordedRun, { step, origin, isTrim }: Misplaced): boolean {
  const applied = stepsOf(run, step.node, step.event).flatMap(({ applies = [] }) => applies.map(({ index }) => index));
  return goesOn(run, step) || (!isTrim && applied.includes(origin.index) && applied.includes(origin.index + 1));
}

/** The follower has put the entry where the request says. */
function wrongRequest(run: RecordedRun, call: RaftCall, { entry, index, origin }: Misplaced): KeyEvent | undefined {
  const [mark] = marksIn(JSON.stringify(asValue(entry)));
  const sent = JSON.stringify(call.entries[index - call.index - 1]) ?? '';
  if (mark === undefined || marksIn(sent)[0] !== mark) return undefined;
  const what: Action = {
    kind: 'sends-shifted-entry',
    rpc: call.name,
    field: call.names.index,
    previous: call.index + call.zero,
    origin: origin.index,
    index,
  };
  return {
    ...mistake(run, call.sent, what, 'raft.state-machine-safety/true-append-request'),
    field: entriesField(call),
  };
}

/** @param shift is added to the indices of a log that begins after a snapshot. */
function firstMisplaced(run: RecordedRun, log: Path, shift: number): Misplaced | undefined {
  const { snapshotIndex } = raftVariables(run);
  /** A group and the text of an entry → the places where leaders have appended such an entry. */
  const origins = new Map<string, Origin[]>();
  const offsets = new Map<number, number>();
  const withSnapshot = new Set<number>();
  /** The servers that have told their role, so that their Raft is complete. */
  const started = new Set<number>();
  /** By group, since a controller may keep its Raft in another variable than a store does. */
  const firsts = new Map<number | undefined, number>();
  for (const [step, variables] of withVariables(run)) {
    const { node, event, told } = step;
    const list = variableAt(variables, log);
    const entries = list?.parts;
    if (step.persists?.some(({ snapshot }) => snapshot !== undefined)) withSnapshot.add(node);
    const [group] = groupOf(run, node);
    if (step.role !== undefined) started.add(node);
    // A server that is paused while it starts may lack its Raft, or the unused first element of its log.
    const hasRaft = started.has(node) && variableAt(variables, log.slice(0, -1)) !== undefined;
    if (hasRaft && !firsts.has(group)) firsts.set(group, entries?.size ? 0 : 1);
    const first = firsts.get(group);
    const trimmed = Math.max(0, numberAt(variables, snapshotIndex));
    const isTrim = told !== 'boot' && trimmed > (offsets.get(node) ?? 0);
    offsets.set(node, trimmed);
    if (entries === undefined || (list?.writer.event !== event && !isTrim)) continue;
    // The index of the first element. Without a variable for it, the first entry that is known tells it.
    const isUnknown = Number.isNaN(trimmed) && (withSnapshot.has(node) || step.call?.method === 'snapshot');
    let base = isUnknown ? Number.NaN : (first ?? 0) + (trimmed > 0 ? trimmed + shift : 0);
    const mayAppend = run.statusAt(node, event).role?.isLeader;
    let position = -1;
    let isAnchored = !isTrim;
    for (const entry of entries.values()) {
      position++;
      // The first element may represent the snapshot.
      if (position === 0 && (first === 0 || isUnknown)) continue;
      if (entry.writer.event !== event && !isTrim && !isUnknown) continue;
      const key = `${group} ${contentOf(asValue(entry))}`;
      const known = origins.get(key) ?? [];
      if (Number.isNaN(base) && known.length === 1 && (!mayAppend || entry.writer.event !== event))
        base = known[0]!.index - position;
      const index = base + position;
      const origin = known.at(-1);
      if (known.some((each) => each.index === index)) isAnchored = true;
      else if (mayAppend && (isAnchored || origin === undefined)) origins.set(key, [...known, { index, event }]);
      else if (origin !== undefined && known.every((each) => Math.abs(each.index - index) > 0))
        return told === 'boot' ? undefined : { step, entry, index, origin, isTrim, hasSnapshot: trimmed > 0 };
    }
  }
  return undefined;
}
