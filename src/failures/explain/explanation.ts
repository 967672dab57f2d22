import { uniqueBy } from '../../base/group-by.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RunFailure } from '../../testkit/lab-test/test-run.ts';
import type { KeyEvent } from '../obligations/key-event.ts';
import type { Facts } from '../obligations/obligation.ts';
import type { Question } from '../obligations/question.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import type { Story } from '../story/story.ts';
import type { Inquiry } from '../trail/inquiry.ts';
import { storedConfiguration, type Trail } from '../trail/trail.ts';
import { type Diagnosis, ExplainedEvents } from './explained-events.ts';
import { findersFor } from './finders.ts';
import { questionOf } from './question-of.ts';

/** An explanation that searches the run for its diagnosis. */
export class Explanation extends ExplainedEvents {
  /** Undefined for a run that passed, and for a failure that says nothing about any step. */
  readonly question: Question | undefined;
  readonly inquiry: Inquiry | undefined;
  readonly story: Story | undefined;

  /** @param failure null for a run that passed. @param code the student's statements and variables, if they were recorded. */
  constructor(run: RecordedRun, failure: RunFailure | null, { code }: { code?: ParsedCode | undefined } = {}) {
    const question = failure ? questionOf(failure, { run, code }) : undefined;
    const diagnosis = question && diagnose({ run, question, code });
    super(run, diagnosis ?? null);
    this.question = question;
    this.inquiry = diagnosis?.inquiry;
    this.story = diagnosis?.story;
  }
}

function diagnose(facts: Facts): Diagnosis & { inquiry?: Inquiry; story?: Story } {
  const { question } = facts;
  const finders = findersFor(question);
  const story = finders.story?.(facts);
  if (story !== undefined) {
    const { keyEvents, rows: touches } = story;
    const origins = keyEvents.filter(({ isCause }) => isCause).map(({ event }) => event);
    return { isHang: false, keyEvents, followed: { hasClients: true, touches, origins }, story };
  }
  const { keyEvents, inquiry } = finders.proof(facts, finders.inquiry?.(facts));
  const isHang = question.kind === 'hang' || question.kind === 'repeats';
  if (inquiry === undefined) return { isHang, keyEvents, followed: undefined };
  const followed = {
    hasClients: inquiry.trail !== undefined,
    touches: uniqueBy(inquiry.touchesOf(keyEvents), ({ event }) => event),
    origins: originsOf(facts, inquiry, keyEvents),
  };
  return { isHang, keyEvents, followed, inquiry };
}

function originsOf({ run, question }: Facts, { trail }: Inquiry, keyEvents: readonly KeyEvent[]): number[] {
  if (keyEvents.some(({ role, isCause }) => role === 'mistake' || isCause)) return [];
  const recorded = (events: readonly (number | undefined)[]) => events.flatMap((event) => run.step(event)?.event ?? []);
  const origins = recorded(trail ? repliesBehind(trail) : []);
  // The last step of a run that hangs is no nearer to its cause than any other.
  return origins.length > 0 || question.kind === 'hang' ? origins : recorded([keyEvents.at(-1)?.event]);
}

function repliesBehind(trail: Trail): (number | undefined)[] {
  const { run, question, operation, answer, requests } = trail;
  const move = requests.findLast(({ from, err }) => !run.isClient(from) && err && err !== 'ErrWrongLeader');
  if (operation === undefined) return [move?.replied, move?.returned];
  const isMoved = answer?.err === 'ErrWrongGroup';
  return [answer?.replied, isMoved ? (move?.returned ?? storedConfiguration(trail, question.event)?.sent) : undefined];
}
