import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { KeyEvent } from '../obligations/key-event.ts';
import { proofOf } from '../obligations/key-events.ts';
import type { ToldFailure } from '../obligations/obligation.ts';
import { namedIn } from '../obligations/obligation.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { touchesOf } from '../trail/touches.ts';
import { storedConfiguration, type Trail, trailOf } from '../trail/trail.ts';
import { type Diagnosis, ExplainedEvents, type Followed } from './explained-events.ts';

const FOCI_MAX = 2;

interface WholeTrail extends Followed {
  trail: Trail;
}

/** An explanation that searches the run for its diagnosis. */
export class Explanation extends ExplainedEvents<WholeTrail> {
  /** @param failure null for a run that passed. @param code the student's statements and variables, if they were recorded. */
  constructor(run: RecordedRun, failure: ToldFailure | null, { code }: { code?: ParsedCode | undefined } = {}) {
    super(run, failure && diagnose(run, failure, code));
  }
}

function diagnose(run: RecordedRun, failure: ToldFailure, code: ParsedCode | undefined): Diagnosis<WholeTrail> {
  // A run without a verdict accuses nobody.
  if (failure.cause === 'repeats') return { isHang: true, keyEvents: namedIn(failure), followed: undefined };
  const { keyEvents, trail } = proofOf({ run, failure, code }, trailOf(run, failure, code));
  return {
    isHang: failure.kind === 'liveness',
    keyEvents,
    followed: trail && { trail, touches: touchesOf(trail, keyEvents), foci: fociOf(trail, keyEvents) },
  };
}

/** The steps that have decided the failure, the most important first: the mistake, and the origin of the wrong result. */
function fociOf(trail: Trail, keyEvents: readonly KeyEvent[]): { event: number }[] {
  const marked = keyEvents.filter(({ role, isCause }) => role === 'mistake' || isCause);
  const events = marked.length > 0 ? marked.toReversed().map(({ event }) => event) : originsOf(trail);
  const steps = [...new Set(events)].flatMap((event) => trail.run.step(event) ?? []);
  // The last step of a run that hangs is no nearer to its cause than any other.
  const last = trail.failure.kind === 'liveness' ? undefined : trail.run.step(keyEvents.at(-1)?.event);
  return (steps.length === 0 && last ? [last] : steps).slice(0, FOCI_MAX).map(({ event }) => ({ event }));
}

function originsOf(trail: Trail): (number | undefined)[] {
  const { run, failure, operation, answer, requests } = trail;
  if (trail.isJob) return [];
  const move = requests.findLast(({ from, err }) => !run.isClient(from) && err && err !== 'ErrWrongLeader');
  if (operation === undefined) return [move?.replied, move?.returned];
  const isMoved = answer?.err === 'ErrWrongGroup';
  return [answer?.replied, isMoved ? (move?.returned ?? storedConfiguration(trail, failure.event)?.sent) : undefined];
}
