import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { blocks, chainOf, nameParties, Person, people, showBlock } from './people.ts';

export const oldBlock: Question = {
  id: 'old-block',
  question:
    'Y removes the payment Y→Z from an old block, and shows the block to a new Bitcoin peer. Does the newcomer notice?',
  system: people,
  topology: threeRegions,
  async play(stage) {
    nameParties(stage, { peers: [0, 1, 2, 3], newcomer: [4] });
    const newcomer = stage.node('peer 4');
    stage.crash(newcomer);
    const y = new Person(stage, 'Y');
    await y.sends(await y.signs('Z'));
    await blocks(stage, 10);
    const { blocks: chain } = await chainOf(stage, 0);
    stage.cutOff(newcomer);
    stage.restart(newcomer);
    for (const block of chain.slice(1)) {
      const transactions = block.transactions.filter(({ inputs }) => inputs.length === 0);
      const refusal = await showBlock(stage, 4, { ...block, transactions });
      if (refusal !== null) return `yes: ${refusal}`;
    }
    return 'no: for the newcomer, Y still has the coin';
  },
  answer: 'yes: the block is not what its hash says',
  ruleOff: {
    rule: 'a block’s hash covers its transactions, and the next block names that hash (lecture 19, can an attacker modify a block in the middle?)',
    bug: 'Peers do not compare the transactions with the hash in the header.',
    patches: [
      {
        file: 'bitcoin/blockchain.ts',
        find: "if (rootOf(block.transactions) !== block.header.root) throw new Rejected('the block is not what its hash says');",
        replace: '',
      },
    ],
  },
  anomaly: 'no: for the newcomer, Y still has the coin',
};
