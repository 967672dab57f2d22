import type { Lemmas } from '../../../failures/obligations/lemmas.ts';
import { configurationsAreRight } from './configurations.ts';

export const lemmas: Lemmas = { store: { withoutKey: [configurationsAreRight] } };
