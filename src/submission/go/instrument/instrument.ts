import { CODE, type Code, type CodeMap, MAP_SECTION, type Site } from '../../../harness/nodes/go/hooks/code-map.ts';
import { HOOKS, type Hook, importOf, switchOf } from '../../../harness/nodes/go/hooks/hooks.ts';
import { mapSections, Reader, SECTION, Writer } from '../../../harness/nodes/go/wasm-format.ts';
import { numberAt, OP, skip } from '../rewrite/wasm-instructions.ts';
import { FunctionCode, type HookPlan, type Insertion, type ModuleCode } from './function-code.ts';
import { GOROUTINE_GLOBAL, STACK_GLOBAL } from './memory-uses.ts';
import { readFunctions } from './module-functions.ts';
import { lineHooks, storeHooks } from './own-code-hooks.ts';
import { accessHooks, callHooks, wayOf } from './race-hooks.ts';
import { sourceNames } from './source-names.ts';

/** Hooks at the same position stand in this order. */
const PLANS: readonly HookPlan[] = [lineHooks, storeHooks, accessHooks, callHooks];

const [FUNCTION_TYPE, I32, NO_RESULT, KIND_FUNCTION] = [0x60, 0x7f, 0x40, 0];
/** The types of a hook's import (`HookListener`), and of its gate: (value, operand) → value. */
const TYPES = [FUNCTION_TYPE, 4, I32, I32, I32, I32, 0, FUNCTION_TYPE, 2, I32, I32, 1, I32];

/**
 * Puts hooks into a module as Go's linker has written it, and adds the table of their sites. The module's data, heap and
 * stacks stay as they are, and so does every run.
 *
 * Each hook is an import, and a gate behind Go's functions, which calls the import if its switch is on.
 *
 * @param textOf reads a file of the student by its import path.
 */
export function instrument(
  file: Uint8Array,
  { listing, module }: Pick<ModuleCode, 'listing' | 'module'>,
  textOf: (file: string) => string,
): Buffer {
  const { callees, imported, types } = readFunctions(file);
  const numbers: Numbers = {
    moved: (index) => (index < imported ? index : index + HOOKS.length),
    gateOf: (hook) => callees.length + HOOKS.length + HOOKS.indexOf(hook),
  };
  return mapSections(file, (id, content, addBefore) => {
    if (id === SECTION.custom) return undefined;
    const [reader, out] = [new Reader(content, 0), new Writer()];
    const count = reader.number();
    const append = (added: number) => {
      out.number(count + added);
      out.copy(content, reader.at);
    };
    if (id === SECTION.type) {
      append(2);
      out.copy(Buffer.from(TYPES));
    } else if (id === SECTION.import) {
      append(HOOKS.length);
      for (const hook of HOOKS) {
        for (const word of ['labs', importOf(hook)]) out.text(word);
        out.instruction(KIND_FUNCTION, types);
      }
    } else if (id === SECTION.function) {
      append(HOOKS.length);
      for (const _ of HOOKS) out.number(types + 1);
    } else if (id === SECTION.export) moveExports(reader, count, numbers, out);
    else if (id === SECTION.element) moveTable(content, reader, numbers, out);
    else if (id === SECTION.code) {
      out.number(count + HOOKS.length);
      const map = new Writer();
      map.text(MAP_SECTION);
      const bodies = Array.from({ length: count }, () => reader.take(reader.number()));
      const { files, ...facts } = writeCode(bodies, { module, listing, callees, imported }, numbers, out);
      const names = sourceNames(new Map([...files].map((path) => [path, textOf(path)])));
      map.copy(Buffer.from(JSON.stringify({ ...facts, names, hasLines: files.size > 0 } satisfies CodeMap)));
      for (const [index, hook] of HOOKS.entries()) out.sized(() => writeGate(hook, imported + index, out));
      addBefore(SECTION.custom, map.bytes);
    } else return content;
    return out.bytes;
  });
}

/** The numbers of functions in the new module. */
interface Numbers {
  moved(index: number): number;
  gateOf(hook: Hook): number;
}

function moveExports(reader: Reader, count: number, { moved }: Numbers, out: Writer): void {
  out.number(count);
  for (let i = 0; i < count; i++) {
    out.text(reader.text());
    const [kind, index] = [reader.byte(), reader.number()];
    out.instruction(kind, kind === KIND_FUNCTION ? moved(index) : index);
  }
}

/** Go has one segment: its table, a constant offset with its `end`, and all functions. */
function moveTable(content: Uint8Array, reader: Reader, { moved }: Numbers, out: Writer): void {
  reader.number();
  reader.at = skip(content, reader.at) + 1;
  const length = reader.number();
  out.copy(content, 0, reader.at);
  for (let i = 0; i < length; i++) out.number(moved(reader.number()));
}

function writeCode(bodies: readonly Uint8Array[], module: ModuleCode, numbers: Numbers, out: Writer) {
  const map = { sites: [] as Site[], codes: [] as Code[], frames: [] as number[], ways: [] as number[] };
  const files = new Set<string>();
  const addSite = (site: Site) => map.sites.push(site) - 1;
  for (const [number, body] of bodies.entries()) {
    const code = new FunctionCode(body, number, module);
    map.codes.push(code.code);
    map.frames.push(code.frameBytes);
    map.ways.push(wayOf(code));
    if (code.code === CODE.own) for (const { file } of code.listed.values()) if (code.isOwnFile(file)) files.add(file);
    const insertions = PLANS.flatMap((plan) => plan(code, addSite)).sort((a, b) => a.at - b.at);
    out.sized(() => writeFunction(code, insertions, numbers, out));
  }
  return { ...map, files };
}

function writeFunction({ body, calls }: FunctionCode, insertions: readonly Insertion[], numbers: Numbers, out: Writer) {
  let [copied, inserted] = [0, 0];
  const copyUpTo = (end: number) => {
    for (; inserted < insertions.length && insertions[inserted]!.at <= end; inserted++) {
      const { at, hook, operand, hasValue } = insertions[inserted]!;
      out.copy(body, copied, at);
      copied = at;
      if (!hasValue) out.instruction(OP.i32Const, 0);
      out.byte(OP.i32Const);
      out.number(operand, true);
      out.instruction(OP.call, numbers.gateOf(hook));
      if (!hasValue) out.byte(OP.drop);
    }
    out.copy(body, copied, end);
  };
  for (const at of calls) {
    copyUpTo(at);
    out.instruction(OP.call, numbers.moved(numberAt(body, at + 1)));
    copied = skip(body, at);
  }
  copyUpTo(body.length);
}

function writeGate(hook: Hook, imported: number, out: Writer): void {
  // No local variables.
  out.byte(0);
  out.copy(Buffer.of(OP.i32Const, 0, OP.i32Load8Unsigned, 0));
  out.number(switchOf(hook));
  out.copy(Buffer.of(OP.if, NO_RESULT, OP.localGet, 0, OP.globalGet, GOROUTINE_GLOBAL, OP.i32Wrap));
  out.copy(Buffer.of(OP.globalGet, STACK_GLOBAL, OP.localGet, 1));
  out.instruction(OP.call, imported);
  out.copy(Buffer.of(OP.end, OP.localGet, 0, OP.end));
}
