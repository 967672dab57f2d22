import type { Lemmas } from '../../../failures/lemmas.ts';
import { executesEveryEntry } from './submit.ts';

export const lemmas: Lemmas = { store: { results: [executesEveryEntry], answers: [executesEveryEntry] } };
