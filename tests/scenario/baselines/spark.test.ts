import { expect, test } from 'vitest';
import { gradientOf, minus, type Point, sum } from '../../../reference/systems/spark/logistic-regression.ts';
import { spark } from '../../../src/lectures/compare/systems/spark.ts';
import { datacenter } from '../../../src/lectures/compare/topology.ts';
import { linksIn, pointsIn, run } from '../../../src/lectures/spark/cluster.ts';
import { onStage } from '../../../src/lectures/stage.ts';

test('the lecture’s PageRank prints the digits of the original, with Spark and as a series of MapReduce jobs', async () => {
  const ranks = await onStage(
    spark,
    async (stage) => {
      const input = { files: await linksIn(stage), iterations: 10 };
      const programs = ['pageRank', 'pageRankInMapReduce'];
      return Promise.all(
        programs.map(async (program) => (await run<[string, number][]>(stage, program, input)).result),
      );
    },
    { topology: datacenter },
  );
  const expected = { u1: 1.7389883294465944, u2: 0.2610116705534049, u3: 0.9999999999999998 };
  expect(ranks.map((each) => Object.fromEntries(each))).toEqual([expected, expected]);
});

test('logistic regression finds the same plane on one machine, with Spark and with MapReduce', async () => {
  const planes = await onStage(
    spark,
    async (stage) => {
      const input = { files: await pointsIn(stage), iterations: 3 };
      const { result } = await run<number[]>(stage, 'logisticRegression', input);
      return [result, (await run<number[]>(stage, 'regressionInMapReduce', input)).result];
    },
    { topology: datacenter },
  );
  const points = Array.from({ length: 8 }, (_, i) =>
    Array.from(
      { length: 30 },
      (_, j): Point => ({ x: [(i * 7 + j) % 10, (i + j * 3) % 10], y: (i + j) % 2 === 0 ? 1 : -1 }),
    ),
  ).flat();
  let w: readonly number[] = [0, 0];
  for (let i = 0; i < 3; i++) w = minus(w, points.map((point) => gradientOf(point, w)).reduce(sum));
  for (const plane of planes) for (const [d, value] of plane.entries()) expect(value).toBeCloseTo(w[d] as number, 6);
});
