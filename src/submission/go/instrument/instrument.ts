import {
  CODE,
  type Code,
  type CodeMap,
  firstPcOf,
  MAP_SECTION,
  type Site,
} from '../../../harness/nodes/go/hooks/code-map.ts';
import {
  GOROUTINE_GLOBAL,
  HOOKS,
  type Hook,
  LISTENER_TYPE,
  slotOf,
  switchOf,
  TABLE_EXPORT,
} from '../../../harness/nodes/go/hooks/hooks.ts';
import { CALLED, CALLED_BITS, SIGNAL } from '../../../harness/nodes/go/races/signals.ts';
import { mapSections, Reader, SECTION, Writer } from '../../../harness/nodes/go/wasm-format.ts';
import { extend, OP, writeConstant } from '../rewrite/wasm-instructions.ts';
import { FunctionCode, type HookPlan, type Insertion, type ModuleCode } from './function-code.ts';
import { STACK_GLOBAL } from './memory-uses.ts';
import { readFunctions } from './module-functions.ts';
import { lineHooks, storeHooks } from './own-code-hooks.ts';
import { accessHooks, callHooks, copiesBytes, hookedCallers, wayOf } from './race-hooks.ts';
import { sourceNames } from './source-names.ts';

/** Hooks at the same position stand in this order. A plan sees the watched functions, and the {@link hookedCallers}. */
const PLANS: readonly HookPlan[] = [lineHooks, storeHooks, accessHooks, callHooks];

/** (value, operand) → value */
const GATE_TYPE = [0x60, 2, 0x7f, 0x7f, 1, 0x7f];
const KIND_TABLE = 1;

/**
 * Puts hooks into a module as Go's linker has written it, and adds the table of their sites. The module's data, heap and
 * stacks stay as they are, and so does every run. Each hook has a gate behind Go's functions.
 *
 * @param textOf reads a file of the student by its import path.
 */
export function instrument(
  file: Uint8Array,
  { listing, module }: Pick<ModuleCode, 'listing' | 'module'>,
  textOf: (file: string) => string,
): Buffer {
  const { callees, imported, types } = readFunctions(file);
  return mapSections(file, (id, content, addBefore) => {
    if (id === SECTION.custom) return undefined;
    const out = new Writer(2 * content.length);
    if (id === SECTION.type) {
      extend(out, content, 2);
      out.copy(Buffer.from([...LISTENER_TYPE, ...GATE_TYPE]));
    } else if (id === SECTION.function) {
      extend(out, content, HOOKS.length);
      for (const _ of HOOKS) out.number(types + 1);
    } else if (id === SECTION.export) {
      extend(out, content, 1);
      out.text(TABLE_EXPORT);
      out.instruction(KIND_TABLE, 0);
    } else if (id === SECTION.code) {
      const reader = new Reader(content, 0);
      const bodies = Array.from({ length: reader.number() }, () => reader.take(reader.number()));
      out.number(bodies.length + HOOKS.length);
      const { files, ...facts } = writeCode(bodies, { module, listing, callees, imported }, out);
      for (const hook of HOOKS) out.sized(() => writeGate(hook, types, facts.codes, out));
      const names = sourceNames(new Map([...files].map((path) => [path, textOf(path)])));
      const map = new Writer();
      map.text(MAP_SECTION);
      map.copy(Buffer.from(JSON.stringify({ ...facts, names, hasLines: files.size > 0 } satisfies CodeMap)));
      addBefore(SECTION.custom, map.bytes);
    } else return content;
    return out.bytes;
  });
}

function writeCode(bodies: readonly Uint8Array[], module: ModuleCode, out: Writer) {
  const map = { sites: [] as Site[], codes: [] as Code[], frames: [] as number[], ways: [] as number[] };
  const files = new Set<string>();
  const addSite = (site: Site) => map.sites.push(site) - 1;
  const hooked = hookedCallers(bodies, module.callees);
  for (const [number, body] of bodies.entries()) {
    const code = new FunctionCode(body, number, module);
    map.codes.push(code.code);
    map.frames.push(code.frameBytes);
    map.ways.push(wayOf(code));
    if (code.code === CODE.own) for (const { file } of code.listed.values()) if (code.isOwnFile(file)) files.add(file);
    // Nine in ten functions need no hook, and reading them would take most of the time.
    const plans = code.isWatched || hooked.has(number) || copiesBytes(code) ? PLANS : [];
    const insertions = plans.flatMap((plan) => plan(code, addSite)).sort((a, b) => a.at - b.at);
    out.sized(() => writeFunction(body, insertions, module.callees.length, out));
  }
  return { ...map, files };
}

/** @param firstGate the number of the first hook's gate. */
function writeFunction(body: Uint8Array, insertions: readonly Insertion[], firstGate: number, out: Writer): void {
  let copied = 0;
  for (const { at, hook, operand, hasValue } of insertions) {
    out.copy(body, copied, at);
    copied = at;
    if (!hasValue) out.instruction(OP.i32Const, 0);
    writeConstant(out, operand);
    out.instruction(OP.call, firstGate + HOOKS.indexOf(hook));
    if (!hasValue) out.byte(OP.drop);
  }
  out.copy(body, copied);
}

const [NO_RESULT, LOAD_32, LOAD_16, NOT_EQUAL, AND, OR] = [0x40, 0x28, 0x2f, 0x47, 0x71, 0x72];
/** Offsets from the stack pointer at a call of `labsRace`: of the signal, and of the function in the caller's address. */
const [SIGNAL_AT, CALLER_AT] = [8, 42];

/**
 * Writes the function that the sites of a hook call: (value, operand) → value. It calls the host if the hook's switch is on.
 *
 * @param type the number of the type `HookListener`.
 */
function writeGate(hook: Hook, type: number, codes: readonly Code[], out: Writer): void {
  const bytes = (...list: number[]) => out.copy(Buffer.from(list));
  // No local variables.
  bytes(0, OP.i32Const, 0, OP.i32Load8Unsigned, 0);
  out.number(switchOf(hook));
  bytes(OP.if, NO_RESULT);
  if (hook === 'call') {
    // Most signals are about the maps of gob and labrpc. A read or a write for an unwatched function ends here.
    bytes(OP.block, NO_RESULT, OP.localGet, 1);
    writeConstant(out, (1 << CALLED_BITS) - 1);
    bytes(AND, OP.i32Const, CALLED.signal, NOT_EQUAL, OP.brIf, 0);
    bytes(OP.globalGet, STACK_GLOBAL, LOAD_32, 0, SIGNAL_AT, OP.i32Const, 1, OR);
    bytes(OP.i32Const, SIGNAL.read | SIGNAL.write, NOT_EQUAL, OP.brIf, 0);
    bytes(OP.globalGet, STACK_GLOBAL, LOAD_16, 0, CALLER_AT);
    writeConstant(out, firstPcOf(0) >>> 16);
    out.byte(OP.i32Sub);
    out.instruction(OP.brTable, codes.length);
    out.copy(Uint8Array.from(codes, (code) => Number(code === CODE.other)));
    bytes(0, OP.end);
  }
  bytes(OP.localGet, 0, OP.globalGet, GOROUTINE_GLOBAL, OP.i32Wrap, OP.globalGet, STACK_GLOBAL, OP.localGet, 1);
  writeConstant(out, slotOf(hook));
  out.instruction(OP.callIndirect, type);
  bytes(0, OP.end, OP.localGet, 0, OP.end);
}
