/** An election may be due after the heal, and then the clerks' next attempt. */
export const COMPLETION_MS = 4_000;
