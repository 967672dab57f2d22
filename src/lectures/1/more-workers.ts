import { rack } from '../../compare/topologies/rack.ts';
import type { Question } from '../question.ts';
import { runJob, wordCountWith } from './word-count.ts';

export const moreWorkers: Question = {
  id: 'more-workers',
  question: 'One worker takes 1.3 s to count 1200 words. How long do four workers take?',
  system: wordCountWith({}),
  topology: rack,
  async play(stage) {
    return `the job takes ${await runJob(stage)} s`;
  },
  answer: 'the job takes 0.35 s',
  ruleOff: {
    rule: 'tasks do not interact, so N workers run N of them at a time (lecture 1, MapReduce scales well)',
    bug: 'One worker runs all tasks.',
    playedOn: wordCountWith({ workers: 1 }),
  },
  anomaly: 'the job takes 1.33 s',
};
