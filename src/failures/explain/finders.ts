import { NO_DATA_RACE } from '../../testkit/lab-test/data-races.ts';
import type { Facts } from '../obligations/obligation.ts';
import type { Question } from '../obligations/question.ts';
import { storyOf } from '../story/story-of.ts';
import { repeatWaits } from '../waits/call-waits.ts';
import { explainStall, isAboutPendingCall } from '../waits/explain-stall.ts';
import type { Wait } from '../waits/wait.ts';
import { proofOf } from './key-events.ts';
import { inquiryInto, waitsOfLabs } from './lab-lemmas.ts';
import { lastMomentsOf } from './last-moments.ts';

/** The searches that may answer a question. Each of them may find nothing. */
export interface Finders {
  /** A story takes the place of the proof and of the last moments. */
  story?: typeof storyOf;
  /** Follows the thing that has failed above Raft, such as a key or a task. */
  inquiry?: typeof inquiryInto;
  proof: typeof proofOf;
  waits?(facts: Facts): Wait[];
  lastMoments?: typeof lastMomentsOf | undefined;
}

export function findersFor({ kind, property, evidence }: Question): Finders {
  const [story, inquiry, proof] = [storyOf, inquiryInto, proofOf];
  const waits = (facts: Facts) => explainStall(facts, waitsOfLabs);
  // A race has both its stacks.
  const lastMoments = property === NO_DATA_RACE ? undefined : lastMomentsOf;
  switch (kind) {
    case 'wrong-value':
      return { story, inquiry, proof, waits: (facts) => (isAboutPendingCall(facts) ? waits(facts) : []), lastMoments };
    case 'hang':
      return { story, inquiry, proof, waits, lastMoments };
    case 'crash':
    case 'complaint':
      return { inquiry, proof, lastMoments };
    // A cost and a lack of activity add up over the whole run, so they have no last moments.
    case 'cost':
      return { story, inquiry, proof };
    case 'too-little':
      return { proof };
    // A run that was stopped accuses nobody.
    case 'repeats':
      return { proof: () => ({ keyEvents: evidence }), waits: ({ run }) => repeatWaits(run, evidence), lastMoments };
    case 'other':
      return { proof, lastMoments };
  }
}
