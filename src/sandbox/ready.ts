/**
 * An answer of a child is: its number, effects, notes. The first one, number 0, says without being asked that the child
 * is ready.
 */
export const READY = 0;
