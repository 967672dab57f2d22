import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { chainOf, nameParties, people, peopleWith } from './people.ts';

const BLOCKS = 30;

export const shorterInterval: Question = {
  id: 'shorter-interval',
  question: 'Waiting ten minutes for a Bitcoin block is annoying. What if a block were found every second?',
  whatIf: true,
  system: people,
  topology: threeRegions,
  async play(stage) {
    nameParties(stage);
    let chain = await chainOf(stage, 0);
    for (let pauseMs = 10_000; chain.blocks.length <= BLOCKS; pauseMs *= 2) {
      await stage.sleep(pauseMs);
      chain = await chainOf(stage, 0);
    }
    const inVain = chain.abandoned / (chain.blocks.length + chain.abandoned);
    return inVain < 0.02
      ? 'nearly all blocks stay in the chain'
      : 'many blocks are found in vain, and forks are common';
  },
  answer: 'nearly all blocks stay in the chain',
  ruleOff: {
    rule: 'a block reaches all peers long before the next one is found (lecture 19: could 10 minutes be made much shorter?)',
    bug: 'A block is found every second, and takes a good part of that to reach the other regions.',
    playedOn: peopleWith({ blockIntervalMs: 1_000 }),
  },
  anomaly: 'many blocks are found in vain, and forks are common',
};
