import { orElse } from '../../../base/or-else.ts';
import { OUT_OF_BUFFERS } from '../../../harness/nodes/out-of-buffers.ts';

const { construct, apply } = Reflect;
const { isArray } = Array;

type Callable = (this: unknown, ...args: unknown[]) => unknown;
type Methods = Record<string, Callable | undefined>;

// biome-ignore format: a list of words
const ARRAYS = [
  'Int8Array', 'Uint8Array', 'Uint8ClampedArray', 'Int16Array', 'Uint16Array', 'Int32Array', 'Uint32Array',
  'Float16Array', 'Float32Array', 'Float64Array', 'BigInt64Array', 'BigUint64Array',
] as const;

/** Methods that make buffers without asking for the constructor of the object, or can be brought to do so. */
const ARRAY_METHODS = ['slice', 'map', 'filter', 'toReversed', 'toSorted', 'with'];
const BUFFER_METHODS = ['slice', 'resize', 'transfer', 'transferToFixedLength'];
const DECODERS = ['fromBase64', 'fromHex'];

/**
 * Makes a failed allocation of a buffer the end of the node, whether its code catches the error or not. The memory for
 * buffers is that of the whole process: a server that went on could tell from the error how much others hold, and hear
 * from them past the network.
 *
 * @param fail told of the error.
 * @returns a function that tells the size of the buffers that were made since its last call.
 */
export function guardBuffers(global: typeof globalThis, fail: (error: unknown) => void): () => number {
  const sizeOfBuffer = sizeGetterOf(ArrayBuffer.prototype);
  const sizeOfArray = sizeGetterOf(Object.getPrototypeOf(Uint8Array.prototype));
  const { isView } = ArrayBuffer;
  let madeBytes = 0;
  function count(made: unknown): void {
    madeBytes += apply(isView(made) ? sizeOfArray : sizeOfBuffer, made, []) as number;
  }
  function isBuffer(value: unknown): boolean {
    if (typeof value !== 'object' || isView(value) || isArray(value)) return false;
    return orElse(() => apply(sizeOfBuffer, value, []), undefined) !== undefined;
  }
  function notice(error: unknown): unknown {
    if (error instanceof RangeError && `RangeError: ${error.message}` === OUT_OF_BUFFERS) fail(error);
    return error;
  }
  const guards = new WeakSet<object>();
  const guard: ProxyHandler<Callable> = {
    construct(target, args, newTarget) {
      try {
        // For any other constructor V8 gives each object a hidden class of its own, and code that uses it stays slow.
        const made = construct(target, args, guards.has(newTarget) ? target : newTarget);
        // A view of a buffer takes no memory of its own.
        if (!isBuffer(args[0])) count(made);
        return made;
      } catch (error) {
        throw notice(error);
      }
    },
    apply(target, self, args) {
      try {
        const before = madeBytes;
        const made = apply(target, self, args);
        // A method that has asked a guarded constructor is counted already. `resize` returns nothing.
        if (madeBytes === before) count(made ?? self);
        return made;
      } catch (error) {
        throw notice(error);
      }
    },
  };
  const replace = (object: object, name: string) => {
    const original = (object as Methods)[name];
    if (original === undefined) return;
    const guarded = new Proxy(original, guard);
    guards.add(guarded);
    Object.defineProperty(object, name, { value: guarded });
  };
  for (const name of ['ArrayBuffer', ...ARRAYS] as const) {
    replace(global, name);
    // Through `constructor`, methods like `subarray` find the guarded one, too.
    Object.defineProperty(global[name].prototype, 'constructor', { value: global[name] });
  }
  for (const name of ARRAY_METHODS) replace(Object.getPrototypeOf(Uint8Array.prototype), name);
  for (const name of BUFFER_METHODS) replace(ArrayBuffer.prototype, name);
  for (const name of DECODERS) replace(Uint8Array, name);
  return () => {
    const bytes = madeBytes;
    madeBytes = 0;
    return bytes;
  };
}

function sizeGetterOf(prototype: object): Callable {
  return Object.getOwnPropertyDescriptor(prototype, 'byteLength')?.get as Callable;
}
