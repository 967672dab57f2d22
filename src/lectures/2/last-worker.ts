import { crawler } from '../../compare/systems/crawler.ts';
import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { crawl } from './crawl.ts';

export const lastWorker: Question = {
  id: 'last-worker',
  question:
    'The coordinator of the channel crawler receives links from a channel that nobody closes. Does it ever notice that it is done?',
  system: crawler,
  topology: threeRegions,
  async play(stage) {
    const { isDone, fetched } = await crawl(stage, 'channel');
    const found = isDone ? `it ends with ${fetched.length} pages` : 'it waits forever';
    return found === 'it ends with 8 pages' ? `yes: ${found}` : `no: ${found}`;
  },
  answer: 'yes: it ends with 8 pages',
  ruleOff: {
    rule: 'each worker sends exactly once, and the coordinator counts the workers (lecture 2, ConcurrentChannel)',
    bug: 'The coordinator does not count the workers that have sent.',
    patches: [{ file: 'crawler/crawler.ts', find: 'workers > 0; workers--', replace: 'workers > 0; ' }],
  },
  anomaly: 'no: it waits forever',
};
