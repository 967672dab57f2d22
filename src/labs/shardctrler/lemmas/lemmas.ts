import type { Lemmas } from '../../../failures/lemmas.ts';
import { configurationsAreRight } from './configurations.ts';

export const lemmas: Lemmas = { store: { withoutKey: [configurationsAreRight] } };
