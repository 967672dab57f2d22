import { copsGt } from '../../compare/systems/cops.ts';
import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Question } from '../question.ts';
import { LIST, nameParties, PHOTO } from './slow-keys.ts';

export const secondRound: Question = {
  id: 'second-round',
  question:
    'COPS’s get_trans has read photo v1 and album v2, so it fetches the photo again. Meanwhile the owner puts album v3, and then photo v3. What if get_trans fetched the newest photo, not the one that album v2 depends on?',
  whatIf: true,
  system: copsGt,
  topology: threeRegions,
  async play(stage) {
    const { deployment, system } = stage;
    const here = (node: SimNode) => deployment.siteOf(node) === 'us-east';
    const [reader, owner] = system.clients.filter(here) as [SimNode, SimNode];
    nameParties(stage, { reader, owner });
    const puts = async (version: string) => {
      await stage.write(owner, PHOTO, `photo ${version}`);
      await stage.write(owner, LIST, `album ${version}`);
    };
    await puts('1');
    await stage.sleep(6_000);
    stage.begin();
    // The reader’s first request for the album is late. So is its second one for the photo.
    stage.delay(reader, stage.node('us-east shard 0'), 50);
    const reading = stage.read(reader, PHOTO, LIST);
    await stage.sleep(5);
    stage.delay(reader, stage.node('us-east shard 1'), 50);
    await puts('2');
    await stage.sleep(55);
    // The third photo is only for the album that follows it.
    await stage.write(owner, LIST, 'album 3, without photo 2');
    await stage.write(owner, PHOTO, 'photo 3');
    const seen = await reading;
    return `the reader gets ${seen[PHOTO]}, ${seen[LIST]}`;
  },
  answer: 'the reader gets photo 2, album 2',
  ruleOff: {
    rule: 'the second round fetches the version mentioned in dependencies, to avoid cascading dependencies (lecture 17, get_trans)',
    bug: 'The second round fetches the newest version, which may depend on newer values in turn.',
    patches: [
      { file: 'cops/client.ts', find: 'reply : this.#fetch(key, least);', replace: 'reply : this.#fetch(key);' },
    ],
  },
  anomaly: 'the reader gets photo 3, album 2',
};
