import type { Lemmas } from '../../../failures/lemmas.ts';
import { brokenInRaft, tryAll } from './proofs.ts';
import { focusEvidence } from './safety/focus-evidence.ts';
import { anyRule } from './safety/step-rules.ts';
import { violationsIn } from './safety/violations.ts';
import { raftHasServed } from './under-service.ts';

export const lemmas: Lemmas = {
  protocol: {
    broken: brokenInRaft,
    anyBroken: anyRule,
    hasServed: raftHasServed,
    violationsIn,
    focus: focusEvidence,
    tryAll,
  },
};
