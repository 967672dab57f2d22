import { crawler } from '../../compare/systems/crawler.ts';
import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { crawl } from './crawl.ts';

export const howManyThreads: Question = {
  id: 'how-many-threads',
  question:
    'The crawler starts a thread for each link. The home page links to three other pages, and these to four more. All fetches take about equally long. How many are in flight at the busiest moment?',
  system: crawler,
  topology: threeRegions,
  async play(stage) {
    let [underWay, most] = [0, 0];
    stage.world.observers.add({
      onSend() {
        most = Math.max(most, ++underWay);
      },
      onReply() {
        underWay--;
      },
    });
    await crawl(stage, 'mutex');
    return `${most} at once`;
  },
  answer: '4 at once',
  ruleOff: {
    rule: 'nothing but the number of links limits the threads (lecture 2, how many concurrent threads?)',
    bug: 'The crawler waits for each thread before it starts the next one.',
    patches: [{ file: 'crawler/crawler.ts', find: 'void concurrentMutex(', replace: 'await concurrentMutex(' }],
  },
  anomaly: '1 at once',
};
