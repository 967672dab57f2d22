import { known } from '../../../base/assert.ts';
import { collectGarbage } from '../../../base/engine-options.ts';
import type { CodeMap } from '../release/layouts/code-map.ts';
import type { WorkingFolder } from './files/node-files.ts';
import { type GoOwner, goImports, type RunningInstance } from './go-imports.ts';
import {
  GOROUTINE_GLOBAL,
  HOOKS,
  type Hook,
  type HookListener,
  LISTENER_TYPE,
  slotOf,
  switchOf,
  TABLE_EXPORT,
} from './hooks/hooks.ts';
import { LIBRARY_SWITCH } from './library-switches.ts';
import { MEMORY_SIZES, memorySizeFor, SPARE_BYTES } from './node-memory.ts';
import type { ProgramImage } from './program-image.ts';
import { SECTION, Writer } from './wasm-format.ts';
import { compileModule, instantiate, PAGE_BYTES, type WasmModule } from './web-assembly.ts';

/** Address at which the toolchain's own glue puts a program's arguments. */
export const ARGUMENTS_AT = 4_096;

const ZEROS = Buffer.alloc(PAGE_BYTES);

interface GoExports {
  mem: { readonly buffer: ArrayBuffer; grow(pages: number): void };
  run(argc: number, argv: number): void;
  resume(): void;
  [TABLE_EXPORT]?: { set(slot: number, entry: unknown): void };
  [global: `global${number}`]: { value: unknown };
}

const WASM_HEADER = Buffer.from('\0asm\x01\0\0\0', 'latin1');
const KIND_FUNCTION = 0;

/**
 * An instance of a Go program's module. When its node has gone it can begin anew as another one: memory that has been
 * used before is much cheaper than new memory.
 */
export class GoInstance implements RunningInstance {
  readonly exports: GoExports;
  /** The program that runs in the instance. A spare one has none, and does not run. */
  owner!: GoOwner;
  /** The memory as it is now: it grows. */
  view!: DataView;
  bytes!: Buffer;
  words!: Uint32Array;
  #isNew = true;

  constructor(module: WasmModule) {
    const functions = goImports(this);
    const functionOf = (name: string) => functions[name] ?? (() => this.owner.onMissingImport(name));
    this.exports = instantiate(module, functionOf) as GoExports;
    this.#provide(0);
  }

  /** Forgets the owner and its listeners. Through them, one spare instance would keep all instances of its last run alive. */
  release(): void {
    Object.assign(this, { owner: undefined });
    for (const hook of HOOKS) this.listen(hook, undefined);
  }

  /** Becomes what the image shows, for a new owner. No byte of the last owner stays, wherever it is. */
  begin(owner: GoOwner, image: ProgramImage): void {
    this.owner = owner;
    const usedBytes = this.#isNew ? 0 : this.bytes.length;
    this.#isNew = false;
    this.#provide(image.memoryBytes);
    let end = 0;
    for (const { at, bytes } of image.memory) {
      if (end < usedBytes) this.#clear(end, Math.min(at, usedBytes));
      this.bytes.set(bytes, at);
      end = Math.max(end, at + bytes.length);
    }
    if (end < usedBytes) this.#clear(end, usedBytes);
    image.globals.forEach((value, index) => {
      known(this.exports[`global${index}`], () => `global variable ${index}`).value = value;
    });
    for (const hook of HOOKS) this.listen(hook, undefined);
  }

  /** Writes only where something is: a page that has never been written takes no memory of the machine, and is quick to read. */
  #clear(start: number, end: number): void {
    for (let at = start; at < end; at += ZEROS.length) {
      const length = Math.min(ZEROS.length, end - at);
      if (ZEROS.compare(this.bytes, at, at + length, 0, length) !== 0) this.bytes.fill(0, at, at + length);
    }
  }

  /** Switches the patches `collector` and `gob-memo` on, before the owner's first event. */
  collectQuietly(garbageBytes: number): void {
    this.words[LIBRARY_SWITCH.garbageBytes / 4] = garbageBytes;
    this.words[LIBRARY_SWITCH.remembersGob / 4] = 1;
  }

  /** Switches a hook of an instrumented module on or off, until the next owner begins. */
  listen(hook: Hook, listener: HookListener | undefined): void {
    this.exports[TABLE_EXPORT]?.set(slotOf(hook), listener === undefined ? null : asTableEntry(listener));
    this.bytes[switchOf(hook)] = listener === undefined ? 0 : 1;
  }

  /** The values of the module's global variables. */
  get globals(): unknown[] {
    const count = Object.keys(this.exports).filter((name) => name.startsWith('global')).length;
    return Array.from({ length: count }, (_, index) => this.exports[`global${index}`]?.value);
  }

  /** The address of the running goroutine, with a sign, as a hook tells it. */
  get goroutine(): number {
    return Number(BigInt.asIntN(32, this.exports[`global${GOROUTINE_GLOBAL}`]?.value as bigint));
  }

  get stackPointer(): number {
    return Number(this.exports.global0?.value) >>> 0;
  }

  /** Writes the program's name, arguments and environment. Returns the arguments of `run`. */
  writeArguments(environment: Readonly<Record<string, string>>, args: readonly string[]): [number, number] {
    let at = ARGUMENTS_AT;
    const pointers: number[] = [];
    const put = (text: string) => {
      pointers.push(at);
      at += Math.ceil(this.bytes.write(`${text}\0`, at) / 8) * 8;
    };
    for (const word of ['node', ...args]) put(word);
    pointers.push(0);
    for (const [name, value] of Object.entries(environment)) put(`${name}=${value}`);
    pointers.push(0);
    pointers.forEach((pointer, index) => {
      this.words[(at + 8 * index) / 4] = pointer;
    });
    return [1 + args.length, at];
  }

  onGrown(): void {
    this.#provide(0);
  }

  /** Lets the memory grow to the next of the usual sizes that has at least so many bytes. */
  #provide(bytes: number): void {
    const { mem } = this.exports;
    const needed = Math.max(bytes, mem.buffer.byteLength);
    const missing = memorySizeFor(needed) - mem.buffer.byteLength;
    // Growing by nothing makes a new buffer, too.
    if (missing > 0) mem.grow(Math.ceil(missing / PAGE_BYTES));
    const { buffer } = mem;
    if (this.view?.buffer === buffer) return;
    this.view = new DataView(buffer);
    this.bytes = Buffer.from(buffer);
    this.words = new Uint32Array(buffer);
  }
}

let adapter: WasmModule | undefined;

/** A table takes only functions of WebAssembly. A module that exports what it imports makes one of a listener. */
function asTableEntry(listener: HookListener): unknown {
  adapter ??= compileModule(adapterFile());
  return (instantiate(adapter, () => listener) as { hook: unknown }).hook;
}

function adapterFile(): Uint8Array {
  const out = new Writer();
  const withOneEntry = (id: number, write: () => void) => {
    out.byte(id);
    out.sized(() => {
      out.number(1);
      write();
    });
  };
  const naming =
    (...names: string[]) =>
    () => {
      for (const name of names) out.text(name);
      out.instruction(KIND_FUNCTION, 0);
    };
  out.copy(WASM_HEADER);
  withOneEntry(SECTION.type, () => out.copy(Buffer.from(LISTENER_TYPE)));
  withOneEntry(SECTION.import, naming('labs', 'hook'));
  withOneEntry(SECTION.export, naming('hook'));
  return out.bytes;
}

/** The spare instances of all pools of the process, the oldest first. A process may run one module after the other. */
const spares: { pool: InstancePool; instance: GoInstance }[] = [];

/** Memory of dropped instances that V8 may not have freed yet. By itself it waits until much more has been allocated. */
let droppedBytes = 0;
const DROPPED_BYTES_MAX = SPARE_BYTES / 4;

/** Instances of a module whose nodes are gone. New memory costs about ten times as much as clearing used memory. */
export class InstancePool {
  /** Undefined: the module is not instrumented. */
  readonly map: CodeMap | undefined;
  /** Undefined: the module names none. */
  readonly folder: WorkingFolder | undefined;
  readonly #module: WasmModule;

  constructor(module: WasmModule, map?: CodeMap, folder?: WorkingFolder) {
    this.folder = folder;
    this.map = map;
    this.#module = module;
  }

  take(): GoInstance {
    const at = spares.findLastIndex(({ pool }) => pool === this);
    const [spare] = at < 0 ? [] : spares.splice(at, 1);
    if (spare !== undefined) return spare.instance;
    // A module that needs more instances displaces those of the one before.
    if (spares[0] !== undefined && spares[0].pool.#module !== this.#module) dropOldest();
    if (droppedBytes > DROPPED_BYTES_MAX) {
      droppedBytes = 0;
      collectGarbage();
    }
    return new GoInstance(this.#module);
  }

  /**
   * Beyond {@link SPARE_BYTES}, the oldest spares are dropped. So is an instance of an unusual size: the size could be a
   * message to the next owner.
   */
  giveBack(instance: GoInstance): void {
    instance.release();
    const { length } = instance.bytes;
    const isUsual = length === instance.exports.mem.buffer.byteLength && MEMORY_SIZES.includes(length);
    if (isUsual) spares.push({ pool: this, instance });
    else droppedBytes += length;
    while (spares.reduce((sum, spare) => sum + spare.instance.bytes.length, 0) > SPARE_BYTES) dropOldest();
  }
}

function dropOldest(): void {
  droppedBytes += spares.shift()?.instance.bytes.length ?? 0;
}
