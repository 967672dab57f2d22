import { memcache } from '../../compare/systems/memcache.ts';
import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { storeV1, valueOfK } from './cast.ts';

export const gutterIsNotTold: Question = {
  id: 'gutter-is-not-told',
  question:
    'The cache server of k has failed, and Gutter has k = v1. Deletes are not sent to Gutter. A client writes v2. What do others read?',
  system: memcache,
  topology: threeRegions,
  async play(stage) {
    const { one, two, cache } = await storeV1(stage);
    stage.crash(cache);
    await valueOfK(stage, two);
    await stage.write(one, 'k', 'v2');
    const first = await valueOfK(stage, two);
    await stage.sleep(1_000);
    const later = await valueOfK(stage, two);
    return `they read ${first} at first, and ${later} a second later`;
  },
  answer: 'they read v1 at first, and v2 a second later',
  ruleOff: {
    rule: 'values in Gutter expire quickly, so that it needs no deletes (paper, section 3.3; lecture 16, The Question)',
    bug: 'Gutter keeps values like other caches.',
    patches: [{ file: 'memcache/cache-server.ts', find: 'this.#options.expiryMs ?? Infinity', replace: 'Infinity' }],
  },
  anomaly: 'they read v1 at first, and v1 a second later',
};
