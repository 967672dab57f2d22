import { spark } from '../../compare/systems/spark.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { linksIn, run, tasksOf } from './cluster.ts';

export const checkpoint: Question = {
  id: 'checkpoint',
  question:
    'A worker crashes late in PageRank, whose every iteration needs records of all partitions. The ranks have a checkpoint every tenth iteration. Must the other workers start over?',
  system: spark,
  topology: datacenter,
  async play(stage) {
    const files = await linksIn(stage);
    const input = { files, iterations: 40, checkpointEvery: 10 };
    const before = await tasksOf(stage);
    const { ms } = await run(stage, 'pageRank', input);
    const undisturbed = (await tasksOf(stage)) - before;
    const running = run(stage, 'pageRank', input);
    await stage.sleep(0.95 * ms);
    stage.begin();
    stage.crash(stage.node('worker 0'));
    await running;
    const again = (await tasksOf(stage)) - before - 2 * undisturbed;
    return again < undisturbed / 4 ? 'no, only from the last checkpoint' : 'yes, from the start';
  },
  answer: 'no, only from the last checkpoint',
  ruleOff: {
    rule: 'checkpoints in GFS: the driver only computes along the lineage from the latest one (lecture 15)',
    bug: 'There are no checkpoints.',
    patches: [{ file: 'spark/rdd.ts', find: 'this.isCheckpointed = true;', replace: 'this.isCheckpointed = false;' }],
  },
  anomaly: 'yes, from the start',
};
