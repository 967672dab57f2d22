import type { KeyEvent } from '../../../../failures/obligations/key-event.ts';
import type { Question } from '../../../../failures/obligations/question.ts';
import { changeOf } from '../../../../failures/own-code/variable.ts';
import { raftCalls } from '../../../../failures/record/raft-calls.ts';
import type { Focus } from '../../../../failures/slice/focus.ts';
import { raftVariables } from '../../../../failures/trail/raft-variables.ts';
import type { RecordedRun } from '../../../lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../../lab-test/observed-run/run-record.ts';
import { applyOrder, persistBeforeReply, startContract, stateMachineSafety } from '../../contract.ts';

/** A step that a checker of Raft has named, with the value in it that the checker objects to. */
export function focusEvidence(run: RecordedRun, { property, cause, event }: Question, keyEvent: KeyEvent): KeyEvent {
  const step = run.step(keyEvent.event);
  if (step === undefined) return keyEvent;
  if (keyEvent.role === 'before') {
    // A server may have stopped applying, or have lost its place, in its last delivery that was right.
    const isSuspect = property === applyOrder.name && keyEvent.event !== event;
    return { ...keyEvent, ...(step.applies && { effect: 'apply' }), ...(isSuspect && { isCause: true }) };
  }
  const focus = cause === 'ignored-value' ? ofStart(run, step) : FOCI[property]?.(run, step);
  return focus === undefined ? keyEvent : { ...keyEvent, ...focus, isCause: true };
}

function ofStart(_run: RecordedRun, { call }: RecordedStep): Focus | undefined {
  return call?.method === 'start' ? { effect: 'return' } : undefined;
}

/** The index of the entry that is out of turn; if none is, that of the snapshot. */
function ofDelivery(run: RecordedRun, { node, event, applies = [], installs }: RecordedStep): Focus | undefined {
  const before = [run.appliedAt(node, event - 1), ...[...applies, ...(installs ?? [])].map(({ index }) => index)];
  const isInTurn = applies.every(({ index }) => before.includes(index - 1));
  if (installs !== undefined && isInTurn) return { field: 'SnapshotIndex', effect: 'apply' };
  return applies.length === 0 ? undefined : { field: 'CommandIndex', effect: 'apply' };
}

const FOCI: Readonly<Record<string, (run: RecordedRun, step: RecordedStep) => Focus | undefined>> = {
  [applyOrder.name]: ofDelivery,
  [startContract.name]: ofStart,
  [stateMachineSafety.name]: (_run, { applies }) => applies && { effect: 'apply', field: 'Command' },
  [persistBeforeReply.name]: (run, { event }) => {
    const { log, votedFor, currentTerm } = raftVariables(run);
    const isVote = raftCalls(run).some(({ kind, replied }) => kind === 'vote' && replied === event);
    const site = (changeOf(run, event, isVote ? votedFor : log) ?? changeOf(run, event, currentTerm))?.[2];
    return site === undefined ? undefined : { site };
  },
};
