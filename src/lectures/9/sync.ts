import { zooKeeper } from '../../compare/systems/zookeeper.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { dataOf, placesOf } from './ensemble.ts';

export const sync: Question = {
  id: 'sync',
  question:
    'C1 has written x, and tells C2 on the phone. C2 reads x at another server, which is a little behind. What does C2 read, and what after a sync?',
  system: zooKeeper,
  topology: datacenter,
  async play(stage) {
    const [leader, follower] = await placesOf(stage);
    const [[c1], [c2]] = [leader.clients, follower.clients];
    await stage.call(c1, 'create', '/x', 'old');
    await stage.call(c2, 'sync');
    stage.name({ C1: c1, C2: c2 });
    stage.begin();
    stage.delay(leader.server, follower.server, 20);
    await stage.call(c1, 'setData', '/x', 'new');
    const read = async () => dataOf(stage, c2, '/x');
    const first = await read();
    await stage.call(c2, 'sync');
    return `C2 reads the ${first} x, and after a sync the ${await read()} x`;
  },
  answer: 'C2 reads the old x, and after a sync the new x',
  ruleOff: {
    rule: 'a sync goes through the leader, after all completed writes (lecture 9)',
    bug: 'A server answers a sync by itself.',
    patches: [
      {
        file: 'zookeeper/client.ts',
        find: "await this.#perform({ op: 'sync' });",
        replace: "await this.exists('/');",
      },
    ],
  },
  anomaly: 'C2 reads the old x, and after a sync the old x',
};
