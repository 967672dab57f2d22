import { SECTION, Writer } from '../wasm-format.ts';
import { compileModule, instantiate, type WasmModule } from '../web-assembly.ts';
import { type HookListener, LISTENER_TYPE } from './hooks.ts';

const HEADER = Buffer.from('\0asm\x01\0\0\0', 'latin1');
const KIND_FUNCTION = 0;

let adapter: WasmModule | undefined;

/** A table takes only functions of WebAssembly. A module that exports what it imports makes one of a listener. */
export function asTableEntry(listener: HookListener): unknown {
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
  out.copy(HEADER);
  withOneEntry(SECTION.type, () => out.copy(Buffer.from(LISTENER_TYPE)));
  withOneEntry(SECTION.import, naming('labs', 'hook'));
  withOneEntry(SECTION.export, naming('hook'));
  return out.bytes;
}
