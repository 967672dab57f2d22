import { test } from 'vitest';
import { MACHINES } from '../../go/machines.ts';
import { expectNoStaleBuild, SEED } from '../languages/go/edits/drawn-edits.ts';

test.runIf(MACHINES.includes('native'))(`no edit leaves a stale build on the native machine (seed ${SEED})`, () =>
  expectNoStaleBuild('native'),
);
