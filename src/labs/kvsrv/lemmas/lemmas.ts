import type { Lemmas } from '../../../failures/lemmas.ts';
import { holderHasTakenLock, noticesOwnPut } from './lock.ts';
import { admitsMaybe } from './maybe.ts';

export const lemmas: Lemmas = { store: { results: [admitsMaybe, holderHasTakenLock], answers: [noticesOwnPut] } };
