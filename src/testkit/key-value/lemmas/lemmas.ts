import type { Lemmas } from '../../../failures/lemmas.ts';
import { freesMemory } from './memory.ts';
import { readsThroughLog } from './reads.ts';
import { restoresTheKey } from './restores.ts';
import { retryKeepsNumber } from './retries.ts';
import { acknowledgesWhatItExecutes } from './writes.ts';

export const lemmas: Lemmas = {
  store: {
    results: [readsThroughLog, retryKeepsNumber, acknowledgesWhatItExecutes, restoresTheKey],
    withoutKey: [freesMemory],
  },
};
