import { OUT_OF_BUFFERS } from '../out-of-buffers.ts';

const { construct, apply } = Reflect;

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
 */
export function guardBuffers(global: typeof globalThis, fail: (error: unknown) => void): void {
  function notice(error: unknown): unknown {
    if (error instanceof RangeError && `RangeError: ${error.message}` === OUT_OF_BUFFERS) fail(error);
    return error;
  }
  const guards = new WeakSet<object>();
  const guard: ProxyHandler<Callable> = {
    construct(target, args, newTarget) {
      try {
        // For any other constructor V8 gives each object a hidden class of its own, and code that uses it stays slow.
        return construct(target, args, guards.has(newTarget) ? target : newTarget);
      } catch (error) {
        throw notice(error);
      }
    },
    apply(target, self, args) {
      try {
        return apply(target, self, args);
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
}
