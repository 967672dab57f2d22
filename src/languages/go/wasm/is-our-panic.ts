/** Our packages that work on their own data. The others call the student's functions, and depend on what these return. */
const OUR_PACKAGES = /(^|\/)(labsnode|labsfiles|labsnet|labssockets|labsexec|labrpc|labgob)\/labs_[\w-]+\.go$/;
const OUR_PATCHES = /^(runtime|encoding\/gob)\/labs_[\w-]+\.go$/;
const RUNTIME = /^(runtime|reflect)\//;

/** Within package runtime, Go makes a fatal error of such a panic. */
const OWN_MISTAKE =
  /^(panic: runtime error|fatal error): (index out of range|slice bounds out of range|integer divide by zero)|^panic: assignment to entry in nil map/;
const NIL_POINTER = /^panic: runtime error: invalid memory address/;

/**
 * Tells whether our own code has broken without the student's doing. A panic with words of ours is a refusal, and no fault.
 *
 * @param crash the lines of Go's runtime, from the message of a panic on.
 */
export function isOurPanic([message = '', ...rest]: readonly string[]): boolean {
  const [, goroutine = ''] = rest.join('\n').split(/^goroutine \d+ .*\[.*/m);
  const frames = [...goroutine.matchAll(/^(\S.*)\n\t(\S+\.go):\d+/gm)].map(([, call = '', file = '']) => ({
    call,
    file,
  }));
  // Above the first panic are the deferred calls that have run since.
  const files = frames.slice(frames.findLastIndex(({ call }) => call.startsWith('panic(')) + 1).map(({ file }) => file);
  const isOurs = (file: string): boolean => OUR_PACKAGES.test(file) || OUR_PATCHES.test(file);
  const callers = files.filter((file) => isOurs(file) || !RUNTIME.test(file));
  if (!isOurs(callers[0] ?? '')) return false;
  // Any other caller may have passed the nil, such as an end of the network that was never set.
  return OWN_MISTAKE.test(message) || (NIL_POINTER.test(message) && callers.every(isOurs));
}
