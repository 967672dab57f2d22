import { whyNoNativeMachine } from '../../src/languages/go/build/go-test/machines.ts';

/** The machines that this computer has. */
export const MACHINES = whyNoNativeMachine() === undefined ? ['native', 'wasm'] : ['wasm'];
