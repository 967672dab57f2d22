import { rack } from '../../compare/topologies/rack.ts';
import type { Question } from '../question.ts';
import { firstReducer, outputOf, runJob, wordCountWith } from './word-count.ts';

export const mapWorkerCrashes: Question = {
  id: 'map-worker-crashes',
  question:
    'A worker has completed its map task, and crashes before the reduces have fetched the output. Does the job finish?',
  system: wordCountWith({}),
  topology: rack,
  async play(stage) {
    const job = runJob(stage);
    const worker = await firstReducer(stage);
    stage.begin();
    stage.crash(worker);
    return (await job) === undefined ? 'no: the reduces ask the dead worker forever' : `yes: ${await outputOf(stage)}`;
  },
  answer: 'yes: the output counts 1200 of 1200 words',
  ruleOff: {
    rule: 'a dead worker’s completed map tasks run again, since their output was on its disk (lecture 1)',
    bug: 'A completed task never runs again.',
    patches: [
      {
        file: 'map-reduce/coordinator.ts',
        find: 'if (task.doneAt === worker) task.doneAt = null;',
        replace: 'void task;',
      },
    ],
  },
  anomaly: 'no: the reduces ask the dead worker forever',
};
