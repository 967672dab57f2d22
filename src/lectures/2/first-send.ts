import { crawler } from '../../compare/systems/crawler.ts';
import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { crawl } from './crawl.ts';

export const firstSend: Question = {
  id: 'first-send',
  question:
    'The channel crawler starts a thread that only sends the first URL into the channel. What if the coordinator sent that URL itself?',
  whatIf: true,
  system: crawler,
  topology: threeRegions,
  async play(stage) {
    const { isDone, fetched } = await crawl(stage, 'channel');
    return isDone ? `it ends with ${fetched.length} pages` : 'it waits forever';
  },
  answer: 'it ends with 8 pages',
  ruleOff: {
    rule: 'a sender waits until somebody receives, so one thread cannot do both (lecture 2, channels)',
    bug: 'The coordinator itself sends the first URL.',
    patches: [{ file: 'crawler/crawler.ts', find: 'void links.send([url]);', replace: 'await links.send([url]);' }],
  },
  anomaly: 'it waits forever',
};
