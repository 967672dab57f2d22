import { spark } from '../../compare/systems/spark.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { LINES, run, tasksOf } from './cluster.ts';

export const lazy: Question = {
  id: 'lazy',
  question:
    'A program makes an RDD from a text, maps it, and reduces it by key. It does not call collect(). How much have the workers done?',
  system: spark,
  topology: datacenter,
  async play(stage) {
    await run(stage, 'neverCollected', { lines: LINES });
    await stage.sleep(100);
    return `they have run ${await tasksOf(stage)} tasks`;
  },
  answer: 'they have run 0 tasks',
  ruleOff: {
    rule: 'transformations only build a lineage graph; actions trigger the computation (lecture 15, lazy)',
    bug: 'Every RDD is computed as soon as it is made.',
    patches: [
      {
        file: 'spark/spark-context.ts',
        find: 'const id = this.#rdds.push(rdd) - 1;',
        replace:
          "const id = this.#rdds.push(rdd) - 1;\n    void Promise.resolve().then(() => this.#act(rdd, 'collect'));",
      },
    ],
  },
  anomaly: 'they have run 28 tasks',
};
