import { HANDOUTS } from '../../languages/list.ts';
import type { Config } from '../../runner/config/schema.ts';
import type { MachineName } from '../../testkit/lab-test/original.ts';
import { noteLackingMachine } from './note-lacking-machine.ts';

/** The machine that is wanted. If that is WebAssembly only because this Linux lacks something, a note says so once. */
export function machineFor(
  asked?: string,
  config: Pick<Config, 'machine' | 'race'> = {},
  isSandboxed = false,
): MachineName {
  return HANDOUTS.machines.wanted(asked, config, { isSandboxed, onLack: noteLackingMachine });
}
