import { rack } from '../../compare/topologies/rack.ts';
import type { Question } from '../question.ts';
import { outputOf, runJob, slowDown, wordCountWith } from './word-count.ts';

export const earlyReduce: Question = {
  id: 'early-reduce',
  question:
    'W1 is slow, and is still running its map task. What if the idle workers started to reduce the output that exists so far?',
  whatIf: true,
  system: wordCountWith({}),
  topology: rack,
  async play(stage) {
    slowDown(stage, 'W1', 3);
    await runJob(stage);
    return outputOf(stage);
  },
  answer: 'the output counts 1200 of 1200 words',
  ruleOff: {
    rule: 'reduce tasks begin after all maps have finished, since any map may emit any key (lecture 1)',
    bug: 'Reduce tasks begin when all maps have been handed out.',
    patches: [
      {
        file: 'map-reduce/coordinator.ts',
        find: 'this.#maps.some(isOpen)',
        replace: 'this.#maps.some((task) => isOpen(task) && task.copies === 0)',
      },
    ],
  },
  anomaly: 'the output counts 675 of 1200 words',
};
