import { wrongResultIn } from '../../testkit/key-value/wrong-result.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import {
  hasOwnPlace,
  isUnmetMinimum,
  pointsNowhere,
  type RunFailure,
  TEST_PASSES,
} from '../../testkit/lab-test/test-run.ts';
import { awaitedHandler, stuckGoroutines } from '../../testkit/lab-test/waiting-goroutines.ts';
import { termStability } from '../../testkit/raft/contract.ts';
import { namedIn } from '../obligations/key-event.ts';
import type { Facts } from '../obligations/obligation.ts';
import type { Clues, Question } from '../obligations/question.ts';
import { hasHangingCall, pendingCalls } from '../waits/call-waits.ts';
import { raftWaits } from '../waits/raft-waits.ts';
import { PROTOCOL } from './lab-lemmas.ts';
import { isOfSpeed } from './record-for.ts';

type Recorded = Omit<Facts, 'question'>;

/** The question that a failure raises. Undefined if the failure says nothing about any step. */
export function questionOf(failure: RunFailure, { run, code }: Recorded): Question | undefined {
  if (pointsNowhere(failure)) return undefined;
  const { kind: _, evidence, ...observed } = failure;
  const clues: Clues = { ...observed, evidence: namedIn(run, evidence), isSlow: isOfSpeed(failure) };
  return run.record.original
    ? ofOriginal(clues, failure.kind === 'liveness', { run, code })
    : { ...clues, kind: kindOf(failure) };
}

function kindOf(failure: RunFailure): Question['kind'] {
  if (isOfSpeed(failure)) return 'cost';
  // An assertion is about a client that waits, or about a value, whatever the kind of its rule.
  if (failure.cause === 'assertion')
    return failure.evidence.some(({ client }) => client !== undefined) ? 'hang' : 'wrong-value';
  switch (failure.kind) {
    case 'safety':
      return 'wrong-value';
    case 'liveness':
      return 'hang';
    case 'crash':
      return 'crash';
    case 'performance':
      return 'cost';
    case 'vacuous':
      return isUnmetMinimum(failure) ? 'too-little' : failure.cause === 'repeats' ? 'repeats' : 'other';
    case 'determinism':
    case 'build':
    case 'harness':
      return 'other';
  }
}

/**
 * The message of a handout's own test is free text, so the question comes from the run: a violation of safety, or else a lack of
 * progress.
 */
function ofOriginal(given: Clues, hasTimedOut: boolean, { run, code }: Recorded): Question {
  const { steps, faults, original } = run.record;
  // The steps say nothing about a data race, or about code that is no Raft.
  if (given.property !== TEST_PASSES || !(run.hasRoles || code)) return { ...given, kind: 'complaint', event: 0 };
  if (given.thrown !== undefined) return { ...given, kind: 'crash', event: original?.panickedIn ?? 0 };
  const event = steps.findLast(({ told }) => told !== 'output')?.event ?? 0;
  const clues = { ...given, event, remarks: [], stack: hasOwnPlace(given) ? given.stack : '' };
  const wrongValue = (seen: Partial<Clues>): Question => ({ ...clues, kind: 'wrong-value', stack: '', ...seen });
  const hang: Question = { ...clues, kind: 'hang' };
  const isTraced = (question: Question) =>
    question.evidence.some(({ role }) => role === 'mistake') || PROTOCOL.broken({ run, code, question }) !== undefined;
  const unsafe = (run.hasRoles ? PROTOCOL.violationsIn(run) : []).map(({ property, ...shown }) =>
    wrongValue({ ...shown, property: property.name }),
  );
  if (unsafe[0] !== undefined && !PROTOCOL.hasServed({ run, code, question: hasTimedOut ? hang : wrongValue({}) }))
    return unsafe.find(isTraced) ?? unsafe[0];
  const wrong = wrongResultIn(run.record);
  if (wrong !== undefined)
    return wrongValue({ property: wrong.property, evidence: namedIn(run, wrong.evidence), clientsSaw: wrong.message });
  if (hasTimedOut && (!run.hasRoles || pendingCalls(run).some(({ node }) => run.isClient(node)))) return hang;
  const ofService = (): Question => (hangsInHandler(run) ? hang : { ...clues, kind: 'complaint' });
  if (!run.hasRoles) return ofService();
  const isCalm = faults.length === 0 && run.record.messages.every(({ lost }) => lost === undefined);
  const ofRaft = isCalm ? { ...hang, property: termStability.name } : hang;
  // Raft waits when its service does.
  const hangs = !original?.isServiceStuck && (isTraced(ofRaft) || raftWaits(run).length > 0);
  return hangs || given.cause === 'deadlock' ? ofRaft : ofService();
}

/** A test with a deadline of its own reports a hang like any failed check. Only the run tells that a call waits for a blocked handler. */
function hangsInHandler(run: RecordedRun): boolean {
  const { record } = run;
  // Raft may be waiting for a stuck service, and would be blamed for that.
  if (record.original?.isServiceStuck) return false;
  return awaitedHandler(stuckGoroutines(record)) !== undefined && hasHangingCall(run);
}
