import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { blocks, chainOf, nameParties, peopleWith } from './people.ts';

/** Number of blocks that one miner finds alone. By then they take ten minutes each. */
const ALONE = 40;

export const moreMiners: Question = {
  id: 'more-miners',
  question: 'Four times as many miners join. Will blocks be created at a permanently higher rate?',
  system: peopleWith({ retargetBlocks: 10 }),
  topology: threeRegions,
  async play(stage) {
    nameParties(stage);
    const others = [1, 2, 3, 4].map((peer) => stage.node(`peer ${peer}`));
    stage.crash(...others);
    while ((await chainOf(stage, 0)).blocks.length <= ALONE) await blocks(stage, 5);
    stage.restart(...others);
    await blocks(stage, 10);
    const before = (await chainOf(stage, 0)).blocks.length;
    await blocks(stage, 20);
    const found = (await chainOf(stage, 0)).blocks.length - before;
    return found < 50 ? 'no: the rate soon falls again' : 'yes: a block every few minutes';
  },
  answer: 'no: the rate soon falls again',
  ruleOff: {
    rule: 'the difficulty follows the time that the last blocks took (lecture 19: if lots of miners join)',
    bug: 'The difficulty stays what it was after the first blocks.',
    patches: [
      {
        file: 'bitcoin/check-header.ts',
        find: 'if (height % retargetBlocks !== 0) return target;',
        replace: 'if (height % retargetBlocks !== 0 || height > 30) return target;',
      },
    ],
  },
  anomaly: 'yes: a block every few minutes',
};
