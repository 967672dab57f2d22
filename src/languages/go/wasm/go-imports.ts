import type { GoMemory } from '../release/layouts/go-types.ts';
import { FileError } from './files/inodes.ts';
import type { GoClock } from './go-clock.ts';
import type { GoTimers } from './go-timers.ts';
import { CONSOLE, GET_RANDOM_VALUES } from './js-global.ts';
import { type JsCaller, type JsValue, type JsValues, propertyOf, table } from './js-values.ts';
import { LIBRARY_SWITCH } from './library-switches.ts';
import { showProbe } from './variables/show-probe.ts';

/** The program that runs in an instance, as seen by the functions that the instance imports. */
export interface GoOwner extends JsCaller {
  readonly clock: GoClock;
  readonly timers: GoTimers;
  readonly values: JsValues;
  fillRandom(bytes: Uint8Array): void;
  onExit(code: number): void;
  /** Go's runtime prints: a panic, or `println`. */
  onRuntimeOutput(text: string): void;
  /** The program prints these bytes of its memory. */
  onConsole(at: number, length: number): void;
  /** The program shows values at an address (`src/languages/go/guest/system/notes.go`). */
  onNote?: ((at: number) => void) | undefined;
  onMailbox(address: number): void;
  onMissingImport(name: string): void;
}

/** An instance of a program's module, as far as the functions that it imports need it. */
export interface RunningInstance extends GoMemory {
  readonly owner: GoOwner;
  /** The program has let the memory grow, which is another object then. */
  onGrown(): void;
}

const NOTE_DESCRIPTOR = 0;
/** Tells the reading of a probe from a note. */
const READING_LENGTH = 1;

type Import = (sp: number) => void;

/**
 * The functions that a Go program compiled for `js/wasm` imports, by name: what the toolchain's own glue
 * (`wasm_exec.js`) provides, without a way to anything but the simulator. Arguments and results are at fixed distances
 * from the stack pointer.
 */
export function goImports(go: RunningInstance): Record<string, Import> {
  const int64 = (address: number) => go.view.getUint32(address, true) + go.view.getInt32(address + 4, true) * 2 ** 32;
  const setInt64 = (address: number, value: number) => {
    go.view.setUint32(address, value, true);
    go.view.setUint32(address + 4, Math.floor(value / 2 ** 32), true);
  };
  const slice = (address: number) => go.bytes.subarray(int64(address), int64(address) + int64(address + 8));
  const string = (address: number) => slice(address).toString('latin1');
  const value = (address: number) => go.owner.values.load(go.view, address);
  const store = (address: number, result: unknown) => go.owner.values.store(go.view, address, result);
  const isAside = () => go.bytes[LIBRARY_SWITCH.isAside] !== 0;
  const setIsDone = (address: number, isDone: boolean) => go.view.setUint8(address, isDone ? 1 : 0);
  const call = (at: number, callee: unknown, args: number) => {
    const given = Array.from({ length: int64(args + 8) }, (_, index) => value(int64(args) + index * 8) as JsValue);
    const [bytes] = given;
    const isFunction = typeof callee === 'function';
    if (callee === GET_RANDOM_VALUES) go.owner.fillRandom(bytes as Uint8Array);
    try {
      store(at, isFunction ? callee.apply(go.owner, given) : 'there is nothing like this here');
      setIsDone(at + 8, isFunction);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      store(at, table({ code: error.code }));
      setIsDone(at + 8, false);
    }
  };
  const copied = (at: number, count: number) => {
    setInt64(at, count);
    setIsDone(at + 8, true);
  };
  const imports: Record<string, Import> = {
    'runtime.wasmExit': (sp) => go.owner.onExit(go.view.getInt32(sp + 8, true)),
    'runtime.wasmWrite': (sp) => {
      const [at, length] = [int64(sp + 16), go.view.getInt32(sp + 24, true)];
      if (int64(sp + 8) !== NOTE_DESCRIPTOR) go.owner.onRuntimeOutput(go.bytes.toString('utf8', at, at + length));
      else if (length === READING_LENGTH) go.owner.onConsole(...showProbe(go, at));
      else go.owner.onNote?.(at);
    },
    'runtime.resetMemoryDataView': () => go.onGrown(),
    'runtime.walltime': (sp) => {
      const [seconds, ns] = isAside() ? [Math.floor(go.owner.clock.wallMs / 1_000), 0] : go.owner.clock.readWall();
      setInt64(sp + 8, seconds);
      go.view.setInt32(sp + 16, ns, true);
    },
    'runtime.scheduleTimeoutEvent': (sp) => go.view.setInt32(sp + 16, go.owner.timers.setTimeout(int64(sp + 8)), true),
    'runtime.clearTimeoutEvent': (sp) => go.owner.timers.clearTimeout(go.view.getInt32(sp + 8, true)),
    'runtime.getRandomData': (sp) => go.owner.fillRandom(slice(sp + 8)),
    'syscall/js.finalizeRef': (sp) => go.owner.values.release(go.view.getUint32(sp + 8, true)),
    'syscall/js.stringVal': (sp) => store(sp + 24, string(sp + 8)),
    'syscall/js.valueGet': (sp) => store(sp + 32, propertyOf(value(sp + 8), string(sp + 16))),
    'syscall/js.valueSet': (sp) => {
      if (go.owner.values.isGlobal(value(sp + 8)) && string(sp + 16) === 'mailbox')
        go.owner.onMailbox(value(sp + 32) as number);
    },
    'syscall/js.valueIndex': (sp) => store(sp + 24, undefined),
    'syscall/js.valueLength': (sp) => setInt64(sp + 16, Number(propertyOf(value(sp + 8), 'length') ?? 0)),
    'syscall/js.valueCall': (sp) => call(sp + 56, propertyOf(value(sp + 8), string(sp + 16)), sp + 32),
    'syscall/js.valueNew': (sp) => call(sp + 40, propertyOf(value(sp + 8), 'construct'), sp + 16),
    'syscall/js.valuePrepareString': (sp) => {
      const text = Buffer.from(String(value(sp + 8)));
      store(sp + 16, text);
      setInt64(sp + 24, text.length);
    },
    'syscall/js.valueLoadString': (sp) => slice(sp + 16).set(value(sp + 8) as Uint8Array),
    'syscall/js.copyBytesToGo': (sp) => {
      const source = (value(sp + 32) as Uint8Array).subarray(0, int64(sp + 16));
      slice(sp + 8).set(source);
      copied(sp + 40, source.length);
    },
    'syscall/js.copyBytesToJS': (sp) => {
      const target = value(sp + 8);
      const length = int64(sp + 24);
      if (target === CONSOLE) go.owner.onConsole(int64(sp + 16), length);
      else (target as Uint8Array).set(slice(sp + 16).subarray(0, (target as Uint8Array).length));
      copied(sp + 40, length);
    },
  };
  // A stack pointer beyond 2 GB arrives as a negative number.
  return {
    ...Object.fromEntries(Object.entries(imports).map(([name, run]) => [name, (sp: number) => run(sp >>> 0)] as const)),
    // Go's scheduler reads the clock many times in a step, and V8 inlines none of the closures above.
    'runtime.nanotime1': (sp) => {
      const {
        view,
        owner: { clock },
      } = go;
      const ns = view.getUint8(LIBRARY_SWITCH.isAside) === 0 ? clock.readMonotonicNs() : clock.monotonicNs;
      view.setUint32((sp >>> 0) + 8, ns, true);
      view.setUint32((sp >>> 0) + 12, Math.floor(ns / 2 ** 32), true);
    },
  };
}
