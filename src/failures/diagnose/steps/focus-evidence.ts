import type { RecordedStep } from '../../../labs/lab-test/observed-run/run-record.ts';
import { applyOrder, persistBeforeReply, stateMachineSafety } from '../../../labs/servers/properties.ts';
import type { Focus } from '../../own-code/decision.ts';
import { raftCalls } from '../../record/raft-calls.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import type { KeyEvent } from '../key-event.ts';
import type { ToldFailure } from '../mistakes/detector.ts';
import { raftVariables } from './raft-variables.ts';
import { changeOf } from './suspicions.ts';

/** A step that a checker of Raft has named, with the value in it that the checker objects to. */
export function focusEvidence(run: RecordedRun, { property, cause }: ToldFailure, keyEvent: KeyEvent): KeyEvent {
  const step = run.step(keyEvent.event);
  if (step === undefined || keyEvent.role === 'before') return keyEvent;
  const focus = cause === 'ignored-value' ? ofStart(step) : FOCI[property]?.(run, step);
  return focus === undefined ? keyEvent : { ...keyEvent, ...focus, isCause: true };
}

function ofStart({ call }: RecordedStep): Focus | undefined {
  return call?.method === 'start' ? { effect: /\breturn\b.*(true|leader)/i } : undefined;
}

const FOCI: Readonly<Record<string, (run: RecordedRun, step: RecordedStep) => Focus | undefined>> = {
  [applyOrder.name]: (_run, { applies, installs }) =>
    (installs ?? applies) && { field: applies ? 'CommandIndex' : 'SnapshotIndex' },
  [stateMachineSafety.name]: (_run, { applies }) => applies && { effect: /ApplyMsg\{|\.Command = |commandIndex:/ },
  [persistBeforeReply.name]: (run, { event }) => {
    const { log, votedFor, currentTerm } = raftVariables(run);
    const isVote = raftCalls(run).some(({ kind, replied }) => kind === 'vote' && replied === event);
    const site = (changeOf(run, event, isVote ? votedFor : log) ?? changeOf(run, event, currentTerm))?.[2];
    return site === undefined ? undefined : { site };
  },
};
