// Limits that the tests enforce and the lab's instructions state.

/** An election may be due after the heal, and then the clerks' next attempt. */
export const COMPLETION_MS = 4_000;
