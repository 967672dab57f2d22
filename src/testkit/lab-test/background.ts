/**
 * Lets a promise go on while the driver does something else. The driver gets its error when it awaits the promise.
 * Without this the error would count as unhandled until then.
 */
export function background<T>(promise: Promise<T>): Promise<T> {
  promise.catch(() => {});
  return promise;
}
