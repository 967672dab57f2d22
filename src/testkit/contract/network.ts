import { type Clause, Contract, type Weights } from '../../base/contract.ts';
import { ALL_LABS } from './all-labs.ts';

export const NETWORK: Contract = new Contract('network', 'The network', [ALL_LABS]);

export const unreliableNetwork: Clause = NETWORK.fault('unreliable', {
  sentence:
    'requests and replies are lost, delayed, reordered or duplicated, and links are cut in one or both directions',
  instructions: [
    'README.md#rules-for-all-labs',
    'Tests also delay, reorder and duplicate messages, and cut links in one or both directions.',
  ],
});

/** The weights of an unreliable network in a lab whose processes the course runs on one machine. */
export const ON_ONE_MACHINE: Weights = { pages: 'warning' };
