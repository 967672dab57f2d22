import vm from 'node:vm';

/** Makes a context for users' code, in which no text becomes code. */
export function createContext(): vm.Context {
  // The context has its own global object: over an object of ours, every access to a global is a call.
  return vm.createContext(vm.constants.DONT_CONTEXTIFY, { codeGeneration: { strings: false, wasm: false } });
}

/** The `Promise.prototype` of each open context that is no node. No node is blamed for their unhandled rejections. */
export const otherRealms = new Set<object>();

export function isOfRealm(promise: object, promisePrototype: object): boolean {
  return Object.prototype.isPrototypeOf.call(promisePrototype, promise);
}
