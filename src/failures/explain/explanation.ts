import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import { proofOf } from '../obligations/key-events.ts';
import type { ToldFailure } from '../obligations/obligation.ts';
import { namedIn } from '../obligations/obligation.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { fociOf } from '../trail/focus.ts';
import { touchesOf } from '../trail/touches.ts';
import { type Trail, trailOf } from '../trail/trail.ts';
import { type Diagnosis, ExplainedEvents, type Followed } from './explained-events.ts';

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
