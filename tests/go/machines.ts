import { whyNoNativeMachine } from '../../src/submission/go/go-test/machines.ts';

/** The machines that this computer has. */
export const MACHINES = whyNoNativeMachine() === undefined ? ['native', 'wasm'] : ['wasm'];
