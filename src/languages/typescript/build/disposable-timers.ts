/** The check in the bundler's helper for `using`. Its names may end in a number, and its line is not in the source map. */
const ONLY_OBJECTS = /^( +if \(typeof (value\d*) !== "object" && typeof \2 !== "function")(?=\) __typeError\d*\()/m;

/** Lets `using` take a timer. In Node a timer is an object, but in a lab it is a number, which the language refuses there. */
export function withDisposableTimers(code: string): string {
  return code.replace(ONLY_OBJECTS, '$1 && typeof $2 !== "number"');
}
