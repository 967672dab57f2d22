import { known } from '../../base/assert.ts';
import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { blocks, chainOf, nameParties, people } from './people.ts';

export const fork: Question = {
  id: 'fork',
  question:
    'Two groups of Bitcoin peers cannot reach each other for some hours, and each mines its own chain. Which chain counts afterwards?',
  system: people,
  topology: threeRegions,
  async play(stage) {
    nameParties(stage, { majority: [0, 1, 2], minority: [3, 4] });
    stage.cutOff(stage.node('peer 3'), stage.node('peer 4'));
    await blocks(stage, 30);
    const longer = known((await chainOf(stage, 0)).hashes.at(-1), 'block in the chain');
    stage.heal();
    await blocks(stage, 5);
    const chains = await Promise.all([0, 1, 2, 3, 4].map((peer) => chainOf(stage, peer)));
    const isAgreed = chains.every(({ hashes }) => hashes.includes(longer));
    return isAgreed ? 'the one with more work, for everybody' : 'both, forever';
  },
  answer: 'the one with more work, for everybody',
  ruleOff: {
    rule: 'peers switch to the longest fork once they see it (lecture 19, how is a fork resolved?)',
    bug: 'Peers stay on their own branch.',
    patches: [
      {
        file: 'bitcoin/blockchain.ts',
        find: 'if (link.work <= this.tip.work) return;',
        replace: 'if (link.parent !== this.tip) return;',
      },
    ],
  },
  anomaly: 'both, forever',
};
