import { printNotes } from '../../base/print-notes.ts';

let hasTold = false;

/** Says once that tests run in WebAssembly only because this Linux lacks something. */
export function noteLackingMachine(lack: string): void {
  if (!hasTold)
    printNotes('note', [`Go tests run in WebAssembly, because the native machine cannot run here: ${lack}`]);
  hasTold = true;
}
