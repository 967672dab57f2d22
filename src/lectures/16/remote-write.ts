import { memcache } from '../../compare/systems/memcache.ts';
import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Question } from '../question.ts';
import { nameEurope, storeV1, valueOfK, webServersAt } from './cast.ts';

export const remoteWrite: Question = {
  id: 'remote-write',
  question:
    'k is v1. C1 in Europe writes v2 to the primary region, in America, and reads k. The write has not been replicated to Europe yet. What does C1 see?',
  system: memcache,
  topology: threeRegions,
  async play(stage) {
    await storeV1(stage);
    nameEurope(stage);
    const [c1] = webServersAt(stage, 'eu') as [SimNode];
    stage.delay(stage.node('us-east database 0'), stage.node('eu database 0'), 2_000);
    await stage.write(c1, 'k', 'v2');
    return `C1 reads ${await valueOfK(stage, c1)}`;
  },
  answer: 'C1 reads v2',
  ruleOff: 'MC03',
  anomaly: 'C1 reads v1',
};
