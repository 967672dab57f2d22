import { crawler } from '../../compare/systems/crawler.ts';
import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { crawl } from './crawl.ts';

export const goInFront: Question = {
  id: 'go-in-front',
  question:
    'The serial crawler fetches one page after the other. What if we just put a “go” in front of its recursive call?',
  whatIf: true,
  system: crawler,
  topology: threeRegions,
  async play(stage) {
    const { fetched } = await crawl(stage, 'serial');
    return `it ends with ${fetched.length} of 8 pages`;
  },
  answer: 'it ends with 8 of 8 pages',
  ruleOff: {
    rule: 'a thread that starts others has to wait until they have ended (lecture 2, crawler)',
    bug: 'The crawler starts a thread for each link, and does not wait for them.',
    patches: [{ file: 'crawler/crawler.ts', find: 'await serial(', replace: 'void serial(' }],
  },
  anomaly: 'it ends with 1 of 8 pages',
};
