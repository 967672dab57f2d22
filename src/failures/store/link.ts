import type { Attempts, Request } from '../record/requests.ts';
import type { Write } from '../trail/find-variables.ts';
import type { Carrier } from './carrier.ts';
import type { Entry } from './entries.ts';
import type { KeyChange } from './key-changes.ts';

/** A request of a clerk, or a test's call of `Submit`, that a server has answered with success. */
export type Answer = Pick<Request, 'to' | 'name' | 'err'> & { arrived: number; replied: number };

/** A link between a write's reply, its entry and its effect that the run shows to be broken. `event` is the step that breaks it. */
export type Link = { event: number } & (
  | { kind: 'unanswered'; write: Write }
  /** Another command was committed at the index that `Start` had returned. A call of `Submit` is no write. */
  | { kind: 'other-entry'; write: Write | undefined; answer: Answer; started: Entry; taken: Entry }
  | { kind: 'too-early'; write: Write; answer: Answer; started: Entry | undefined }
  | { kind: 'unlogged'; write: Write; answer: Answer }
  | { kind: 'no-effect'; write: Write; answer: Answer; entry: Entry; earlier: Entry | undefined }
  /** One of the last two, for a write whose request has the ids of an earlier operation. */
  | { kind: 'same-ids'; write: Write; request: Request; twin: Attempts }
  /** `handover`: the message that has taken the value away, or else the copy that was made of it. */
  | { kind: 'after-handover'; write: Write; store: KeyChange; handover: Carrier | KeyChange; arrival?: KeyChange }
  | { kind: 'before-arrival'; write: Write; store: KeyChange; arrival: KeyChange }
  | { kind: 'twice'; write: Write; first: KeyChange; again: KeyChange }
);

export type LinkOf<Kind extends Link['kind']> = Extract<Link, { kind: Kind }>;
