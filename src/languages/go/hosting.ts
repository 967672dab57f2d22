import type { Hosting } from '../../harness/nodes/host.ts';
import { GoHost, isClerk } from './wasm/go-host.ts';
import { GO_RUNTIME } from './wasm/go-runtime.ts';
import { GO_NODES_BYTES } from './wasm/node-memory.ts';
import { countersIn } from './wasm/shared-counters.ts';

export const GO_HOSTING: Hosting = {
  isGo: true,
  runtime: GO_RUNTIME,
  // A module in WebAssembly begins with these characters.
  runs: ({ code }) => code.startsWith('\0asm'),
  open: (bundle) => new GoHost(bundle),
  containsErrors: true,
  nodesMb: GO_NODES_BYTES / 2 ** 20,
  sharesProgram: isClerk,
  countersIn,
};
