import { memcacheWith } from '../../compare/systems/memcache.ts';
import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Question } from '../question.ts';
import { countersOf, nameParties, webServersAt } from './cast.ts';

export const regionalPool: Question = {
  id: 'regional-pool',
  question:
    'A region has two clusters and a regional pool. Clients of both clusters look at the same 20 photos, which are rarely requested. How many copies are in memory?',
  system: memcacheWith({ clusters: 2 }),
  topology: threeRegions,
  async play(stage) {
    nameParties(stage);
    stage.name({ pool: stage.system.servers.filter(({ spec }) => spec.name.startsWith('us-east regional')) });
    const [one, two] = webServersAt(stage, 'us-east') as [SimNode, SimNode];
    const photos = Array.from({ length: 20 }, (_, i) => `photo ${i}`);
    await stage.read(one, ...photos);
    await stage.read(two, ...photos);
    return `there are ${(await countersOf(stage)).reduce((sum, { values }) => sum + values, 0)} copies`;
  },
  answer: 'there are 20 copies',
  ruleOff: {
    rule: 'a regional pool is shared by all clusters, for objects that do not need many copies (lecture 16)',
    bug: 'Every cluster caches everything.',
    playedOn: memcacheWith({ clusters: 2, regionalPool: 0 }),
  },
  anomaly: 'there are 40 copies',
};
