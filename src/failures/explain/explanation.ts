import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import { type Inquiry, touchesOf } from '../obligations/lemmas.ts';
import { type Facts, type KeyEvent, namedIn, type ToldFailure } from '../obligations/obligation.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import type { Story } from '../story/story.ts';
import { storyOf } from '../story/story-of.ts';
import { storedConfiguration, type Trail } from '../trail/trail.ts';
import { type Diagnosis, ExplainedEvents } from './explained-events.ts';
import { proofOf } from './key-events.ts';
import { inquiryInto } from './lab-lemmas.ts';

/** An explanation that searches the run for its diagnosis. */
export class Explanation extends ExplainedEvents {
  readonly inquiry: Inquiry | undefined;
  readonly story: Story | undefined;

  /** @param failure null for a run that passed. @param code the student's statements and variables, if they were recorded. */
  constructor(run: RecordedRun, failure: ToldFailure | null, { code }: { code?: ParsedCode | undefined } = {}) {
    const diagnosis = failure && diagnose(run, failure, code);
    super(run, diagnosis);
    this.inquiry = diagnosis?.inquiry;
    this.story = diagnosis?.story;
  }
}

function diagnose(
  run: RecordedRun,
  failure: ToldFailure,
  code: ParsedCode | undefined,
): Diagnosis & { inquiry?: Inquiry; story?: Story } {
  // A run without a verdict accuses nobody.
  if (failure.cause === 'repeats') return { isHang: true, keyEvents: namedIn(failure), followed: undefined };
  const story = storyOf({ run, failure, code });
  if (story !== undefined) {
    const origins = story.keyEvents.filter(({ isCause }) => isCause).map(({ event }) => event);
    const touches = story.rows.map(({ event, text }) => ({ event, text }));
    return { isHang: false, keyEvents: story.keyEvents, followed: { hasClients: true, touches, origins }, story };
  }
  const facts = { run, failure, code };
  const { keyEvents, inquiry } = proofOf(facts, inquiryInto(facts));
  const isHang = failure.kind === 'liveness';
  if (inquiry === undefined) return { isHang, keyEvents, followed: undefined };
  const followed = {
    hasClients: inquiry.trail !== undefined,
    touches: touchesOf(inquiry, keyEvents),
    origins: originsOf(facts, inquiry, keyEvents),
  };
  return { isHang, keyEvents, followed, inquiry };
}

function originsOf({ run, failure }: Facts, { trail }: Inquiry, keyEvents: readonly KeyEvent[]): number[] {
  if (keyEvents.some(({ role, isCause }) => role === 'mistake' || isCause)) return [];
  const recorded = (events: readonly (number | undefined)[]) => events.flatMap((event) => run.step(event)?.event ?? []);
  const origins = recorded(trail ? repliesBehind(trail) : []);
  // The last step of a run that hangs is no nearer to its cause than any other.
  return origins.length > 0 || failure.kind === 'liveness' ? origins : recorded([keyEvents.at(-1)?.event]);
}

function repliesBehind(trail: Trail): (number | undefined)[] {
  const { run, failure, operation, answer, requests } = trail;
  const move = requests.findLast(({ from, err }) => !run.isClient(from) && err && err !== 'ErrWrongLeader');
  if (operation === undefined) return [move?.replied, move?.returned];
  const isMoved = answer?.err === 'ErrWrongGroup';
  return [answer?.replied, isMoved ? (move?.returned ?? storedConfiguration(trail, failure.event)?.sent) : undefined];
}
