import type { StepRuleName } from './statements.ts';

/**
 * The rules whose suspicions aim the nemesis. They decide which run a token of the search plays, so a change of this list, or
 * of when one of them is raised, changes the digests. A rule that is not listed only reports.
 */
export const STEERING_RULES: ReadonlySet<StepRuleName> = new Set([
  'grant-vote',
  'one-vote',
  'refuse-old-term',
  'step-down',
  'term-grows',
  'late-reply',
  'count-voters',
  'up-to-date',
  'persist',
  'match-previous',
  'truncate-on-conflict',
  'truncate-all',
  'follower-commit',
  'count-replicas',
  'own-term',
  'snapshot-term',
  'keep-after-snapshot',
  'snapshot-in-turn',
  'snapshot-at-start',
  'read-through-log',
  'more-than-half',
  'snapshot-of-index',
  'discard-for-snapshot',
  'only-leader-sends',
  'true-vote-request',
  'true-append-request',
]);
