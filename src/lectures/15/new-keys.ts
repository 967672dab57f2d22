import { spark } from '../../compare/systems/spark.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { run } from './cluster.ts';

export const newKeys: Question = {
  id: 'new-keys',
  question:
    'Pages 1 to 7 form a chain. In each of three steps, map() sends the lowest number that a page knows to the next page, by changing the record’s key. So page 7 should learn the number 4. What if Spark left out the shuffle after that map()?',
  whatIf: true,
  system: spark,
  topology: datacenter,
  async play(stage) {
    const links = [1, 2, 3, 4, 5, 6].map((node) => [node, node + 1]);
    const { result } = await run<[number, number][]>(stage, 'smallestBefore', { links, steps: 3 });
    return `page 7 hears of ${result.find(([node]) => node === 7)?.[1]}`;
  },
  answer: 'page 7 hears of 4',
  ruleOff: 'SP02',
  anomaly: 'page 7 hears of 6',
};
