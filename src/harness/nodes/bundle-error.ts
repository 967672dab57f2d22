/** An error that a bundle's code throws at the top level. */
export interface BundleError {
  message: string;
  stack: string;
}

/** In a stack, this follows the name of a frame that is listed after its caller. */
export const INLINED = ', called from the line above';

/** Reads the description that a node gives. The description is hostile until proven otherwise. */
export function readBundleError(text: string): BundleError {
  try {
    const { message, stack } = JSON.parse(text);
    return { message: String(message), stack: String(stack) };
  } catch {
    return { message: 'the code threw an error whose message cannot be read', stack: '' };
  }
}
