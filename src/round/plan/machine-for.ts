import { printNotes } from '../../base/print-notes.ts';
import { type MachineName, wantedMachine } from '../../languages/go/build/go-test/machines.ts';
import type { Config } from '../../runner/config/schema.ts';

let hasTold = false;

/** The {@link wantedMachine}. If that is WebAssembly only because this Linux lacks something, a note says so once. */
export function machineFor(
  asked?: string,
  config: Pick<Config, 'machine' | 'race'> = {},
  isSandboxed = false,
): MachineName {
  return wantedMachine(asked, config, {
    isSandboxed,
    onLack(lack) {
      if (!hasTold)
        printNotes('note', [`Go tests run in WebAssembly, because the native machine cannot run here: ${lack}`]);
      hasTold = true;
    },
  });
}
