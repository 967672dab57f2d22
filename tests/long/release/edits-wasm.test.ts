import { test } from 'vitest';
import { MACHINES } from '../../go/machines.ts';
import { expectNoStaleBuild, SEED } from '../languages/go/edits/drawn-edits.ts';

test.runIf(MACHINES.includes('wasm'))(`no edit leaves a stale build in WebAssembly (seed ${SEED})`, () =>
  expectNoStaleBuild('wasm'),
);
