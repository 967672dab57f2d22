import { withoutHostFrames } from './stack.ts';

const { stringify } = JSON;

/**
 * An uncaught error as JSON `{message, stack}`. `stack` is empty for a thrown value that is no Error.
 *
 * This function never throws, and its result is JSON even when the program has patched the built-ins: nobody is left
 * who could report an error of this function.
 */
export function describeError(error: unknown): string {
  try {
    if (error instanceof Error) {
      return describe(`${error.name}: ${error.message}`, withoutHostFrames(`${error.stack ?? ''}`));
    }
    return describe(`${describeValue(error)} was thrown`, '');
  } catch {
    return '{"message":"the code threw an error whose message cannot be read","stack":""}';
  }
}

/** JSON put together from texts: `stringify` would call the `toJSON` of an object, which a program may have added. */
function describe(message: string, stack: string): string {
  return `{"message":${stringify(message)},"stack":${stringify(`${stack}`)}}`;
}

function describeValue(value: unknown): string {
  if (typeof value === 'string') return stringify(value);
  if (typeof value === 'function') return 'a function';
  if (typeof value === 'symbol') return 'a symbol';
  if (typeof value === 'bigint') return `${value}n`;
  return stringify(value) ?? 'undefined';
}
