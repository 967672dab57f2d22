/** The task of a silent worker must be given to another one within ten seconds, and as many again. */
export const REASSIGNED_MS = 20_000;
