import { memcache } from '../../compare/systems/memcache.ts';
import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Question } from '../question.ts';
import { nameEurope, storeV1, valueOfK, webServersAt } from './cast.ts';

export const twoRemoteWrites: Question = {
  id: 'two-remote-writes',
  question:
    'In memcache, key k has one remote marker, which any replicated write of k clears. C1 and then C2 write k from Europe. Only C1’s write has been replicated to Europe when C2 reads k. Does C2 see its own write?',
  whatIf: true,
  system: memcache,
  topology: threeRegions,
  async play(stage) {
    await storeV1(stage);
    nameEurope(stage);
    const [c1, c2] = webServersAt(stage, 'eu') as [SimNode, SimNode];
    const first = stage.write(c1, 'k', 'v2');
    await stage.sleep(20);
    await stage.write(c2, 'k', 'v3');
    await first;
    await stage.sleep(10);
    return (await valueOfK(stage, c2)) === 'v3' ? 'yes: C2 reads its own value' : 'no: C2 reads an older value';
  },
  answer: 'yes: C2 reads its own value',
  ruleOff: {
    rule: 'each write has a mark of its own, which only that write clears (stricter than lecture 16, race 3)',
    bug: 'The first write that arrives clears the marks of later ones.',
    patches: [{ file: 'memcache/cache-server.ts', find: '.remote.delete(write);', replace: '.remote.clear();' }],
  },
  anomaly: 'no: C2 reads an older value',
};
