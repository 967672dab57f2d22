/** The first field of a frame for a scenario's child. The second one is a text. */
export const TO_CHILD = {
  /** Opens a realm for this code, in place of the last one. */
  open: 1,
  enter: 2,
  /** The answer to the child's request, or else the order to run its oldest batch of microtasks. */
  proceed: 3,
} as const;

/** The notes of a child's frame. */
export type Turn = `${'request' | 'done'}${'' | ' queued'}`;

/** The child's script, which lies beside that of the nodes. */
export const CHILD_SCRIPT = 'sandboxed-scenario.cjs';
