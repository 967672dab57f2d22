import { crawler } from '../../compare/systems/crawler.ts';
import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { crawl } from './crawl.ts';

export const noLock: Question = {
  id: 'no-lock',
  question:
    'A page has two links to another one, so two threads ask at the same moment whether that one has been fetched. What if we leave out Lock() and Unlock()?',
  whatIf: true,
  system: crawler,
  topology: threeRegions,
  async play(stage) {
    const { fetched } = await crawl(stage, 'mutex');
    return new Set(fetched).size === fetched.length ? 'each page is fetched once' : 'a page is fetched twice';
  },
  answer: 'each page is fetched once',
  ruleOff: {
    rule: 'a lock makes checking and updating shared data atomic (lecture 2, ConcurrentMutex)',
    bug: 'The threads share the set of fetched pages without a lock.',
    patches: [
      { file: 'crawler/crawler.ts', find: 'await fetched.lock.lock();', replace: '' },
      { file: 'crawler/crawler.ts', find: 'fetched.lock.unlock();', replace: '' },
    ],
  },
  anomaly: 'a page is fetched twice',
};
