/** The course's test counts answers until none has come for this long. */
export const NEXT_ANSWER_MS = 2_000;

export const DELETION_KEYS = 30;
export const VALUE_BYTES = 1_000;
/** These keys are read all the time, so the duplicate tables may hold their values too. */
export const HOT_KEYS = 3;
/** Three replicas may hold 27 keys once, 3 keys twice, and some more, as in Go. */
export const STORED_MAX_BYTES = 3 * ((DELETION_KEYS - HOT_KEYS) * VALUE_BYTES + 2 * HOT_KEYS * VALUE_BYTES + 6_000);
