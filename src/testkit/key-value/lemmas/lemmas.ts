import type { Lemmas } from '../../../failures/lemmas.ts';
import { freesMemory } from './memory.ts';
import { readsThroughLog } from './reads.ts';
import { retryKeepsNumber } from './retries.ts';

export const lemmas: Lemmas = { store: { results: [readsThroughLog, retryKeepsNumber], withoutKey: [freesMemory] } };
