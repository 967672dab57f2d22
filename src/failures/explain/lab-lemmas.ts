import { known } from '../../base/assert.ts';
import { LABS } from '../../labs/registry.ts';
import { NO_DATA_RACE } from '../../testkit/lab-test/data-races.ts';
import type { Lemmas, ProtocolLemmas } from '../lemmas.ts';
import { type Facts, firstOf } from '../obligations/obligation.ts';
import { speaksMaelstrom } from '../record/maelstrom-steps.ts';
import type { Inquiry, StoreLemmas } from '../trail/inquiry.ts';
import { storeInquiry } from '../trail/store-inquiry.ts';
import { trailOf } from '../trail/trail.ts';
import type { Wait } from '../waits/wait.ts';

/** Several labs may supply the same lemmas. */
const ALL: readonly Lemmas[] = [...new Set(await Promise.all(LABS.flatMap(({ lemmas }) => lemmas?.() ?? [])))];

export const PROTOCOL: ProtocolLemmas = known(
  firstOf(ALL, ({ protocol }) => protocol),
  'lemmas of Raft',
);

const STORE: StoreLemmas = {
  results: ALL.flatMap(({ store }) => store?.results ?? []),
  answers: ALL.flatMap(({ store }) => store?.answers ?? []),
  withoutKey: ALL.flatMap(({ store }) => store?.withoutKey ?? []),
};

/** Finds the thing that failed; undefined for a failure of Raft itself, the crash of a server, and a run of Gossip Glomers. */
export function inquiryInto(facts: Facts): Inquiry | undefined {
  const { run, question, code } = facts;
  // An ignored value and a data race name their own lines.
  if (question.cause === 'ignored-value' || question.property === NO_DATA_RACE) return undefined;
  if (speaksMaelstrom(run)) return undefined;
  const own = firstOf(ALL, ({ inquire }) => inquire?.(facts));
  if (own !== undefined) return own;
  const trail = trailOf(run, question, code);
  return trail && storeInquiry(trail, STORE);
}

export function waitsOfLabs(facts: Facts): Wait[] {
  return ALL.flatMap(({ waitsIn }) => waitsIn?.(facts) ?? []);
}
