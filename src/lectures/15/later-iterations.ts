import { spark } from '../../compare/systems/spark.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { pointsIn, run } from './cluster.ts';

export const laterIterations: Question = {
  id: 'later-iterations',
  question:
    'In logistic regression, MapReduce reads the points from GFS in every iteration. How much faster are Spark’s iterations after the first? The paper’s Figure 7 shows 20 times, for far more points.',
  system: spark,
  topology: datacenter,
  async play(stage) {
    const files = await pointsIn(stage);
    const laterMs = async (program: string) => {
      const { ms: first } = await run(stage, program, { files, iterations: 1 });
      return ((await run(stage, program, { files, iterations: 4 })).ms - first) / 3;
    };
    const ratio = (await laterMs('regressionInMapReduce')) / (await laterMs('logisticRegression'));
    return `${Math.round(ratio)} times as fast`;
  },
  answer: '5 times as fast',
  ruleOff: {
    rule: 'data stays in memory between transformations (lecture 15, summary)',
    bug: 'Spark reads its input in every iteration, too. It still saves MapReduce’s shuffle.',
    patches: [{ file: 'spark/rdd.ts', find: 'this.isCached = true;', replace: 'this.isCached = false;' }],
  },
  anomaly: '2 times as fast',
};
