import { NOTE } from './effects/format.ts';

/** The error of V8 when there is no memory for a buffer. */
export const OUT_OF_BUFFERS = 'RangeError: Array buffer allocation failed';

/** The note that ends a node for which there is no memory, before any effect of its step. */
export const OUT_OF_MEMORY = `${NOTE.error}0\t${JSON.stringify({ message: OUT_OF_BUFFERS, stack: '' })}\n`;

/** The last words of Go's runtime when there is no memory left. */
const GO_OUT_OF_MEMORY = /^fatal error: (runtime: )?out of memory/;

/** Did a node's code fail with this message because it has used up its memory? */
export function isOutOfMemory(message: string): boolean {
  return message === OUT_OF_BUFFERS || GO_OUT_OF_MEMORY.test(message);
}
