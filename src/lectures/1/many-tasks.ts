import { rack } from '../../compare/topologies/rack.ts';
import type { Question } from '../question.ts';
import { runJob, slowDown, wordCountWith } from './word-count.ts';

export const manyTasks: Question = {
  id: 'many-tasks',
  question:
    'Four equal workers need 0.35 s. Now W1 runs at a quarter of its speed. What if there were just one map task for each worker, instead of five?',
  whatIf: true,
  system: wordCountWith({ splits: 20 }),
  topology: rack,
  async play(stage) {
    slowDown(stage, 'W1', 4);
    return `the job takes ${await runJob(stage)} s`;
  },
  answer: 'the job takes 0.61 s',
  ruleOff: {
    rule: 'with many more tasks than workers, faster workers do more of them (lecture 1, load balance)',
    bug: 'The input has four splits, not twenty.',
    playedOn: wordCountWith({}),
  },
  anomaly: 'the job takes 1.33 s',
};
