import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { blocks, nameParties, Person, people } from './people.ts';

export const lightClient: Question = {
  id: 'light-client',
  question:
    'Z’s phone has only the headers of Bitcoin’s blocks. A corrupt peer claims that Y’s payment to Z is in the last block. Does Z believe it?',
  system: people,
  topology: threeRegions,
  async play(stage) {
    nameParties(stage);
    const [y, z] = [new Person(stage, 'Y'), new Person(stage, 'Z')];
    const neverSent = await y.signs('Z');
    await blocks(stage, 10);
    return (await z.confirmations(neverSent)) === 0
      ? 'no: the proof leads to another hash'
      : 'yes, and ships for nothing';
  },
  answer: 'no: the proof leads to another hash',
  ruleOff: {
    rule: 'hashes lead from a transaction to the Merkle root in the block’s header (lecture 19: block headers vs txn data)',
    bug: 'The phone does not follow the proof to the root.',
    patches: [
      {
        file: 'bitcoin/light-client.ts',
        find: 'if (rootOfProof(id, place, neighbours) !== link.block.header.root) return 0;',
        replace: 'void [id, place, neighbours, rootOfProof];',
      },
    ],
  },
  anomaly: 'yes, and ships for nothing',
};
