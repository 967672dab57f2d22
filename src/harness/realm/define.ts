/** Defines a property as the language defines its own, so that `for … in` does not list it. */
export function define(object: object, name: PropertyKey, value: unknown): void {
  Object.defineProperty(object, name, { value, writable: true, configurable: true, enumerable: false });
}

/** Defines a global that costs nothing until the program uses it. */
export function defineLazily(global: object, name: string, load: () => unknown): void {
  Object.defineProperty(global, name, {
    configurable: true,
    enumerable: false,
    get() {
      const value = load();
      // esbuild gives a class another name where a library uses its name.
      if (typeof value === 'function') Object.defineProperty(value, 'name', { value: name });
      define(global, name, value);
      return value;
    },
    set: (value) => define(global, name, value),
  });
}
