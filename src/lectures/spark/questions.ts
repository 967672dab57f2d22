import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { spark } from '../compare/systems/spark.ts';
import { datacenter } from '../compare/topology.ts';
import { askedAbout, inFile } from '../question.ts';
import { counted, driverOf, LINES, linksIn, pointsIn, run, tasksOf } from './cluster.ts';

export const SPARK_QUESTIONS = askedAbout(spark, datacenter, {
  'page-rank': {
    question:
      'u1 links to u1 and u3, u2 links to u2 and u3, and u3 links to u1. Which page has the highest rank after ten iterations?',
    async play(stage) {
      const files = await linksIn(stage);
      const { result } = await run<[string, number][]>(stage, 'pageRank', { files, iterations: 10 });
      const [[url, rank] = []] = result.toSorted(([, a], [, b]) => b - a);
      return `${url} has rank: ${rank}`;
    },
    answer: 'u1 has rank: 1.7389883294465944',
    rule: 'all records with a key are considered together (lecture 15, wide dependencies)',
    bug: 'Partitions are not shuffled.',
    patches: inFile('spark/rdd.ts', {
      find: 'if (this.lineage.isPartitioned && this.lineage.partitions === partitions) return this;',
      replace: 'if (partitions > 0) return this;',
    }),
    anomaly: 'u2 has rank: 1',
  },

  lazy: {
    question:
      'A program makes an RDD from a text, maps it, and reduces it by key. It does not call collect(). How much have the workers done?',
    async play(stage) {
      await run(stage, 'neverCollected', { lines: LINES });
      await stage.sleep(100);
      return `they have run ${await tasksOf(stage)} tasks`;
    },
    answer: 'they have run 0 tasks',
    rule: 'transformations only build a lineage graph; actions trigger the computation (lecture 15, lazy)',
    bug: 'Every RDD is computed as soon as it is made.',
    patches: inFile('spark/spark-context.ts', {
      find: 'const id = this.#rdds.push(rdd) - 1;',
      replace:
        "const id = this.#rdds.push(rdd) - 1;\n    void Promise.resolve().then(() => this.#act(rdd, 'collect'));",
    }),
    anomaly: 'they have run 28 tasks',
  },

  barrier: {
    question:
      'A job counts 64 words. Some upstream tasks of its shuffle are done, others are not. What if the downstream tasks began with what is there?',
    whatIf: true,
    async play(stage) {
      stage.delay(driverOf(stage), stage.node('worker 3'), 5);
      const { result } = await run<Record<string, number>>(stage, 'wordCount', { lines: LINES });
      return `the job counts ${counted(result)}`;
    },
    answer: 'the job counts 64 of 64 words',
    rule: 'the driver waits until the upstream transformation is complete (lecture 15, shuffle)',
    bug: 'Downstream tasks begin at once, and take the buckets that are there.',
    patches: [
      {
        file: 'spark/driver.ts',
        find: '(known.get(partition) ?? make(partition)).making',
        replace: '(known.get(partition) ?? make(partition)) && this.#driver.choose(partition)',
      },
      { file: 'spark/worker.ts', find: 'if (!bucket) throw new Lost(worker);', replace: 'if (!bucket) return [];' },
    ],
    anomaly: 'the job counts 54 of 64 words',
    decidedBy: ['shuffle partition 3', 'not there'],
  },

  'two-shuffles': {
    question:
      'PageRank joins links and ranks, and then reduces by key. With controlled partitioning, links and ranks are partitioned in the same way. How many shuffles does an iteration take then (Figure 10)?',
    async play(stage) {
      const files = await linksIn(stage);
      const before = await tasksOf(stage);
      await run(stage, 'pageRank', { files, iterations: 1 });
      const between = await tasksOf(stage);
      await run(stage, 'pageRank', { files, iterations: 2 });
      const more = (await tasksOf(stage)) - between - (between - before);
      return `${more / files.length} in each iteration`;
    },
    answer: '1 in each iteration',
    rule: 'no shuffle for data that is partitioned in the same way already (lecture 15, controlled partitioning)',
    bug: 'Spark does not know how the ranks are partitioned, and shuffles them for the join.',
    patches: inFile('spark/page-rank.ts', {
      find: 'links4.join(ranks)',
      replace: 'links4.join(ranks.map((pair) => pair))',
    }),
    anomaly: '2 in each iteration',
  },

  'first-iteration': {
    question:
      'Logistic regression has its points in GFS, and uses them in every iteration. Does the first iteration take as long as later ones (Figure 7)?',
    async play(stage) {
      const files = await pointsIn(stage);
      const { ms: first } = await run(stage, 'logisticRegression', { files, iterations: 1 });
      const { ms: five } = await run(stage, 'logisticRegression', { files, iterations: 5 });
      const ratio = Math.round((4 * first) / (five - first));
      const found = ratio > 1 ? `the first takes ${ratio} times as long` : 'all take equally long';
      return found === 'the first takes 2 times as long' ? `no: ${found}` : `yes: ${found}`;
    },
    answer: 'no: the first takes 2 times as long',
    rule: 'cache() keeps an RDD in memory for the next use (lecture 15)',
    bug: 'Nothing is kept in memory.',
    patches: inFile('spark/rdd.ts', { find: 'this.isCached = true;', replace: 'this.isCached = false;' }),
    anomaly: 'yes: all take equally long',
  },

  'later-iterations': {
    question:
      'In logistic regression, MapReduce reads the points from GFS in every iteration. How much faster are Spark’s iterations after the first? The paper’s Figure 7 shows 20 times, for far more points.',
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
    rule: 'data stays in memory between transformations (lecture 15, summary)',
    bug: 'Spark reads its input in every iteration, too. It still saves MapReduce’s shuffle.',
    patches: inFile('spark/rdd.ts', { find: 'this.isCached = true;', replace: 'this.isCached = false;' }),
    anomaly: '2 times as fast',
  },

  'rank-in-map-reduce': {
    question:
      'PageRank takes ten iterations. How much faster is Spark than a series of MapReduce jobs? The paper’s Figure 10 has 2 to 3 times, but our five links leave almost nothing to shuffle.',
    async play(stage) {
      const files = await linksIn(stage);
      const mapReduce = await run(stage, 'pageRankInMapReduce', { files, iterations: 10 });
      const spark = await run(stage, 'pageRank', { files, iterations: 10 });
      const ratio = Math.round(mapReduce.ms / spark.ms);
      return ratio > 1 ? `${ratio} times as fast` : 'not faster';
    },
    answer: '16 times as fast',
    rule: 'the ranks of an iteration stay in memory, and are not written to GFS (lecture 15)',
    bug: 'Every iteration is written to GFS, and read again.',
    patches: inFile('spark/page-rank.ts', {
      find: 'if (checkpointEvery !== undefined && i % checkpointEvery === 0) ranks.checkpoint();',
      replace: 'if (i !== checkpointEvery) ranks.checkpoint();',
    }),
    anomaly: 'not faster',
  },

  'lost-partitions': {
    question:
      'Four workers have eight partitions of cached points. One crashes. How many partitions are read from GFS again?',
    async play(stage) {
      const files = await pointsIn(stage);
      const workers = stage.running('worker');
      const read = async (some: readonly SimNode[]) => {
        const all = await Promise.all(some.map((worker) => stage.call<number>(worker, 'filesRead')));
        return all.reduce<number>((sum, files) => sum + (files ?? 0), 0);
      };
      const input = { files, iterations: 20 };
      const { ms } = await run(stage, 'logisticRegression', input);
      const running = run(stage, 'logisticRegression', input);
      await stage.sleep(0.8 * ms);
      const [lost, ...others] = workers as [SimNode, ...SimNode[]];
      const before = await read(others);
      stage.begin();
      stage.crash(lost);
      await running;
      return `${(await read(others)) - before} of 8 partitions`;
    },
    answer: '2 of 8 partitions',
    rule: 'with narrow dependencies, only lost partitions are computed again (lecture 15, fault tolerance)',
    bug: 'After a crash the driver forgets where all cached partitions are, and finds some only by chance.',
    patches: inFile('spark/driver.ts', {
      find: 'if (worker === lost) this.#cached.delete(name);',
      replace: 'this.#cached.delete(name);',
    }),
    anomaly: '6 of 8 partitions',
  },

  checkpoint: {
    question:
      'A worker crashes late in PageRank, whose every iteration needs records of all partitions. The ranks have a checkpoint every tenth iteration. Must the other workers start over?',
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
    rule: 'checkpoints in GFS: the driver only computes along the lineage from the latest one (lecture 15)',
    bug: 'There are no checkpoints.',
    patches: inFile('spark/rdd.ts', { find: 'this.isCheckpointed = true;', replace: 'this.isCheckpointed = false;' }),
    anomaly: 'yes, from the start',
  },

  'empty-worker': {
    question:
      'A job counts 64 words. A worker crashes after its upstream tasks, and is back at once, with an empty memory. Are its words missing in the result?',
    async play(stage) {
      const running = run<Record<string, number>>(stage, 'wordCount', { lines: LINES });
      await stage.sleep(0.07);
      const worker = stage.node('worker 1');
      stage.crash(worker);
      stage.restart(worker);
      const found = counted((await running).result);
      return found === '64 of 64 words' ? `no: the job counts ${found}` : `yes: the job counts ${found}`;
    },
    answer: 'no: the job counts 64 of 64 words',
    plantedBug: 'SP01',
    anomaly: 'yes: the job counts 50 of 64 words',
    decidedBy: ['input is lost', 'not there'],
  },

  'new-keys': {
    question:
      'Pages 1 to 7 form a chain. In each of three steps, map() sends the lowest number that a page knows to the next page, by changing the record’s key. So page 7 should learn the number 4. What if Spark left out the shuffle after that map()?',
    whatIf: true,
    async play(stage) {
      const links = [1, 2, 3, 4, 5, 6].map((node) => [node, node + 1]);
      const { result } = await run<[number, number][]>(stage, 'smallestBefore', { links, steps: 3 });
      return `page 7 hears of ${result.find(([node]) => node === 7)?.[1]}`;
    },
    answer: 'page 7 hears of 4',
    plantedBug: 'SP02',
    anomaly: 'page 7 hears of 6',
  },

  'task-twice': {
    question: 'A job counts 64 words, and every task reaches its worker twice. Are words counted twice?',
    async play(stage) {
      const workers = stage.running('worker');
      stage.changeLinks({ duplicateProbability: 1, duplicateDelayMs: [0, 0.01] }, driverOf(stage), workers);
      const { result } = await run<Record<string, number>>(stage, 'wordCount', { lines: LINES });
      const found = counted(result);
      return found === '64 of 64 words' ? `no: the job counts ${found}` : `yes: the job counts ${found}`;
    },
    answer: 'no: the job counts 64 of 64 words',
    plantedBug: 'SP03',
    anomaly: 'yes: the job counts 128 of 64 words',
  },

  'new-labels': {
    question:
      'Pages 1 to 7 form a chain, labelled 1 to 7. Three times, a loop makes a new RDD that gives each page the lower of its own label and that of the page before. The links are cached. What are the labels in the end?',
    async play(stage) {
      const links = [1, 2, 3, 4, 5, 6].map((node) => [node, node + 1]);
      const { result } = await run<[number, number][]>(stage, 'smallestBefore', { links, steps: 3 });
      return `the labels are ${result.map(([, label]) => label).join(' ')}`;
    },
    answer: 'the labels are 1 1 1 1 2 3 4',
    plantedBug: 'SP04',
    anomaly: 'the labels are 2 3 4 5 6 7',
  },
});
