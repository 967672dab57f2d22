import { ELECTION_MS } from '../../testkit/key-value/service-group.ts';

/** The time for a put that has waited in a minority, once the partition has healed. */
export const COMPLETION_MS = ELECTION_MS + 3_000;

/** The test of 2026 counts puts by their duration, and panics at one that takes so long. */
export const SLOWEST_MS = 500;
